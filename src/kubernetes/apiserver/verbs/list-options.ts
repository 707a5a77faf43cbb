import { fieldErrorText, forbidden, invalid, notSupported, type FieldError } from "../../../core/api/field-error.ts"
import { fieldSelectorError, parseFieldSelector, type FieldSelector } from "../../../core/api/field-selectors.ts"
import { parseLabelSelector } from "../../../core/api/label-parser.ts"
import type { Status } from "../../../core/api/meta.ts"
import { first } from "../../../core/api/path.ts"
import type { LabelSelector } from "../../../core/api/selectors.ts"
import { badRequest, failure, isFailure } from "../../../core/api/status.ts"
import type { Exchange } from "../exchange.ts"
import { flag, invalidOptions, wholeNumber } from "../options.ts"

/** The query options of a list or watch. */
export interface ListOptions {
  readonly labels: LabelSelector
  readonly fields: FieldSelector
  readonly version: string
  readonly match: "" | "Exact" | "NotOlderThan"
  readonly limit: number
  readonly continueFrom: string
  readonly bookmarks: boolean
  readonly sendInitialEvents: boolean | undefined
  readonly timeoutSeconds: number
}

/** Parses the query. Invalid options get a 400 or 422 with upstream's messages (metav1's ValidateListOptions). */
export function listOptions({ info, resource, request }: Exchange): ListOptions | Status {
  const of = (name: string): string => first(info.query, name) ?? ""
  const labels = parseLabelSelector(info.labelSelector || of("labelSelector"))
  if (!labels.ok) return badRequest(labels.error)
  const fields = parseFieldSelector(info.fieldSelector || of("fieldSelector"))
  if (!fields.ok) return badRequest(fields.error)
  const unknown = fieldSelectorError(resource.kind, fields.value)
  if (unknown) return badRequest(unknown)
  const version = of("resourceVersion")
  const watching = info.verb === "watch" && request.method === "GET"
  if (version !== "" && !/^\d+$/.test(version)) {
    const why = fieldErrorText(
      invalid("resourceVersion", version, `strconv.ParseUint: parsing "${version}": invalid syntax`),
    )
    return watching ? failure(500, undefined, why) : badRequest(`invalid resource version: ${why}`)
  }
  const limit = wholeNumber(info.query, "limit") ?? 0
  if (isFailure(limit)) return limit
  const timeoutSeconds = wholeNumber(info.query, "timeoutSeconds") ?? 0
  if (isFailure(timeoutSeconds)) return timeoutSeconds
  const options: ListOptions = {
    labels: labels.value,
    // A name in the path acts as a field selector.
    fields:
      info.name && !fields.value.some(({ field }) => field === "metadata.name")
        ? [...fields.value, { field: "metadata.name", operator: "=", value: info.name }]
        : fields.value,
    version,
    match: of("resourceVersionMatch") as ListOptions["match"],
    limit,
    continueFrom: of("continue"),
    bookmarks: flag(info.query, "allowWatchBookmarks") ?? false,
    sendInitialEvents: flag(info.query, "sendInitialEvents"),
    timeoutSeconds,
  }
  const errors = errorsIn(options, watching)
  return errors.length > 0 ? invalidOptions("ListOptions", errors) : options
}

/** Upstream: metav1's ValidateListOptions. */
function errorsIn({ version, match, continueFrom, sendInitialEvents }: ListOptions, watching: boolean): FieldError[] {
  if (watching) return errorsInWatch(version, match, continueFrom, sendInitialEvents)
  const errors: FieldError[] = []
  if (sendInitialEvents !== undefined)
    errors.push(forbidden("sendInitialEvents", "sendInitialEvents is forbidden for list"))
  if (match === "") return errors
  if (version === "")
    errors.push(forbidden(matchField, "resourceVersionMatch is forbidden unless resourceVersion is provided"))
  if (continueFrom !== "") errors.push(forbidden(matchField, noneWithContinue))
  if (!matchings.includes(match)) errors.push(notSupported(matchField, match, [...matchings]))
  if (match === "Exact" && version === "0")
    errors.push(forbidden(matchField, 'resourceVersionMatch "exact" is forbidden for resourceVersion "0"'))
  return errors
}

const matchField = "resourceVersionMatch"
const matchings: readonly string[] = ["Exact", "NotOlderThan", ""]
const noneWithContinue = "resourceVersionMatch is forbidden when continue is provided"

function errorsInWatch(
  version: string,
  match: string,
  continueFrom: string,
  sendInitialEvents: boolean | undefined,
): FieldError[] {
  // A watch without these options starts with all existing objects, as if it had requested initial events.
  if (match === "" && sendInitialEvents === undefined)
    return continueFrom !== "" && (version === "" || version === "0") ? [forbidden(matchField, noneWithContinue)] : []
  const errors: FieldError[] = []
  if (sendInitialEvents !== undefined && match !== "NotOlderThan")
    errors.push(forbidden(matchField, "sendInitialEvents requires setting resourceVersionMatch to NotOlderThan"))
  if (match === "") return errors
  if (sendInitialEvents === undefined)
    errors.push(
      forbidden(matchField, "resourceVersionMatch is forbidden for watch unless sendInitialEvents is provided"),
    )
  if (match !== "NotOlderThan") errors.push(notSupported(matchField, match, ["NotOlderThan"]))
  return continueFrom === "" ? errors : [...errors, forbidden(matchField, noneWithContinue)]
}
