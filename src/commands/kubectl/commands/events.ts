import { parseInstant, type Instant } from "../../../core/base/instant.ts"
import type { Event } from "../../../core/api/kinds/core/event.ts"
import { collectionPath, queryText } from "../../../core/api/path.ts"
import { printError, instantNow, print, type Run } from "../../../machine/command-kit/effects.ts"
import { outputFlag, type Call, type Command } from "../command.ts"
import { eventAge } from "../describe/describer.ts"
import { compiledIn } from "../discovery.ts"
import { commandError } from "../../../machine/command-kit/errors.ts"
import { tableStyle, tabulate } from "../../../machine/command-kit/tabwriter.ts"
import { follow } from "../get/watching.ts"
import { printResult, printerOf, type Printer } from "../printers.ts"
import { kindOf } from "../targets.ts"

const types = ["Normal", "Warning"]

/** `kubectl events`: lists Events, oldest first. `--for` limits them to one object. */
export const events: Command = {
  name: "events",
  flags: [
    outputFlag,
    { name: "all-namespaces", short: "A", type: "bool" },
    { name: "for", type: "text" },
    { name: "no-headers", type: "bool" },
    { name: "types", type: "list" },
    { name: "watch", short: "w", type: "bool" },
  ],
  *run(call) {
    const { flags } = call
    const output = flags.text("output")
    const requested = flags.list("types").map((type) => type.toLowerCase())
    if (requested.some((type) => !types.some((each) => each.toLowerCase() === type)))
      throw commandError("valid --types are Normal or Warning")
    const printer = output === "" || output === "name" ? undefined : yield* printerOf(call)
    const allNamespaces = flags.bool("all-namespaces")
    const isRequested = ({ type = "" }: Event): boolean =>
      requested.length === 0 || requested.includes(type.toLowerCase())
    if (flags.bool("watch")) return yield* watchEvents(call, isRequested, printer)
    const list = yield* call.client.list(
      compiledIn("v1", "Event"),
      allNamespaces ? "" : call.namespace,
      yield* selection(call),
    )
    const found = (list.items as readonly unknown[] as readonly Event[])
      .filter(isRequested)
      .toSorted((a, b) => seenAt(a) - seenAt(b))
    if (found.length === 0)
      return yield* printError(
        allNamespaces ? "No events found.\n" : `No events found in ${call.namespace} namespace.\n`,
      )
    if (output === "name") yield* print(found.map(({ metadata }) => `event/${metadata.name}\n`).join(""))
    else if (printer)
      yield* printResult(
        printer({
          kind: "EventList",
          apiVersion: "v1",
          metadata: list.metadata,
          items: found,
        }),
      )
    else yield* print(tableOf(found, allNamespaces, !flags.bool("no-headers"), yield* instantNow()))
  },
}

/** Prints the existing Events in the order of their names, and then each new or repeated one. */
function* watchEvents(call: Call, isRequested: (event: Event) => boolean, printer: Printer | undefined): Run<void> {
  const { flags, namespace } = call
  const allNamespaces = flags.bool("all-namespaces")
  const query = queryText({ ...(yield* selection(call)), watch: true })
  const path = collectionPath(compiledIn("v1", "Event"), allNamespaces ? "" : namespace) + query
  const columnWidths: number[] = []
  let headers = !flags.bool("no-headers")
  yield* follow(call, path, function* (object, type) {
    const event = object as Event
    if (type === "DELETED" || !isRequested(event)) return
    if (flags.text("output") === "name") yield* print(`event/${event.metadata.name}\n`)
    else if (printer) yield* printResult(printer(object))
    else yield* print(tableOf([event], allNamespaces, headers, yield* instantNow(), columnWidths))
    headers = false
  })
}

function* selection(call: Call): Run<{ readonly fieldSelector?: string }> {
  const about = call.flags.text("for")
  if (about === "") return {}
  const [resource = "", name = "", ...more] = about.split("/")
  if (resource === "" || name === "" || more.length > 0) throw commandError("--for must be in resource/name form")
  const { kind, apiVersion } = yield* kindOf(call, resource)
  return {
    fieldSelector: `involvedObject.kind=${kind},involvedObject.name=${name},involvedObject.apiVersion=${apiVersion}`,
  }
}

/** The time when an Event was last observed. */
const seenAt = ({ series, lastTimestamp, eventTime }: Event): number =>
  parseInstant(series?.lastObservedTime ?? lastTimestamp ?? eventTime ?? "") ?? 0

function tableOf(
  found: readonly Event[],
  namespaces: boolean,
  headers: boolean,
  now: Instant,
  columnWidths?: number[],
): string {
  const header = [...(namespaces ? ["NAMESPACE"] : []), "LAST SEEN", "TYPE", "REASON", "OBJECT", "MESSAGE"].join("\t")
  const lines = found.map((event) => {
    const { metadata, type = "", reason = "", involvedObject, message = "" } = event
    return [
      ...(namespaces ? [metadata.namespace ?? ""] : []),
      eventAge(event, now),
      type,
      reason,
      `${involvedObject?.kind ?? ""}/${involvedObject?.name ?? ""}`,
      message.trim(),
    ].join("\t")
  })
  return tabulate(headers ? [header, ...lines] : lines, tableStyle, columnWidths)
}
