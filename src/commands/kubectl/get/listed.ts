// Reports which objects a command has printed, for the diagram that shows only those.
import type { ResourceType } from "../../../core/api/resource-type.ts"
import type { Json, JsonObject } from "../../../core/base/json.ts"
import { instantNow, type Run } from "../../../machine/command-kit/effects.ts"
import type { ListedItem, Listing } from "../../../machine/terminal/listings.ts"
import type { Call } from "../command.ts"
import { metadataOf, tableIn, type Table } from "../print/table.ts"
import { objectsIn, type Group } from "./fetch.ts"
import { isTable } from "./tables.ts"

/** Reports the output of `kubectl get`. `isList` means that it asked for a collection, and not for names. */
export function* reportGroup(call: Call, group: Group, isList: boolean): Run<void> {
  const now = yield* instantNow()
  const { kind, responses } = group
  const format = formatOf(call)
  const items =
    format === "table"
      ? responses.flatMap((response) => rowsOf(call, tableIn(response, now)))
      : (objectsIn(group) as readonly JsonObject[]).map((object) => itemOf(call, object))
  const isFiltered = call.flags.text("selector") !== "" || call.flags.text("field-selector") !== ""
  const scope = isList && !isFiltered ? { completeIn: kind.namespaced ? call.namespace : "" } : {}
  yield* report(kind, { format, items, ...scope })
}

/** Reports one event of `kubectl get --watch`. `shown` is a table if the output is one, and otherwise the objects. */
export function* reportEvent(
  call: Call,
  kind: ResourceType,
  shown: Table | readonly JsonObject[],
  type: string,
): Run<void> {
  const items = "rows" in shown ? rowsOf(call, shown) : shown.map((object) => itemOf(call, object))
  yield* report(kind, {
    format: formatOf(call),
    items: type === "DELETED" ? items.map((item) => ({ ...item, deleted: true })) : items,
  })
}

/** Reports an object that was printed in full, as by `kubectl describe`. */
export function* reportObject(kind: ResourceType, object: JsonObject): Run<void> {
  yield* report(kind, { format: "object", items: [{ object }] })
}

function* report(
  { apiVersion, kind, plural }: ResourceType,
  content: Pick<Listing, "format" | "items" | "completeIn">,
): Run<void> {
  if (kind !== "Event") yield { type: "listed", listing: { apiVersion, kind, plural, ...content } }
}

/** A template or custom columns may print any field, so they count as showing only that the object exists. */
function formatOf(call: Call): Listing["format"] {
  if (isTable(call)) return "table"
  return ["yaml", "json"].includes(call.flags.text("output")) ? "object" : "name"
}

const itemOf = (call: Call, object: JsonObject): ListedItem => ({
  object: formatOf(call) === "object" ? object : identityOf(object, false),
})

function rowsOf({ flags }: Call, { columns, rows }: Table): readonly ListedItem[] {
  const isWide = flags.text("output") === "wide"
  return rows.map(({ cells, object }) => ({
    object: identityOf(object, flags.bool("show-labels")),
    columns: Object.fromEntries(
      columns.flatMap(({ name, priority }, i) =>
        isWide || priority === 0 ? [[name.toUpperCase(), cellText(cells[i])]] : [],
      ),
    ),
  }))
}

const cellText = (cell: Json | undefined): string => (typeof cell === "string" ? cell : JSON.stringify(cell ?? ""))

function identityOf(object: Json, withLabels: boolean): JsonObject {
  const {
    name = "",
    namespace = "",
    uid = "",
    creationTimestamp = "",
    ownerReferences = [],
    labels,
  } = metadataOf(object)
  const metadata = { name, namespace, uid, creationTimestamp, ownerReferences, ...(withLabels && labels && { labels }) }
  return { metadata }
}
