import type { Status, WatchEvent } from "../../../core/api/meta.ts"
import { collectionPath, queryText } from "../../../core/api/path.ts"
import type { ResourceType } from "../../../core/api/resource-type.ts"
import type { Json, JsonObject } from "../../../core/base/json.ts"
import { instantNow, print, type Run, type StreamBatch } from "../../../machine/command-kit/effects.ts"
import type { Call } from "../command.ts"
import { CommandError, commandError } from "../../../machine/command-kit/errors.ts"
import { shownName } from "../output.ts"
import { formatsOfGet, printerOf, printResult, type Printer } from "../printers.ts"
import { metadataOf, tableIn, tableText, type Table } from "../print/table.ts"
import { kindsNamed, parseResourceArgs, selectorQuery } from "../targets.ts"
import { endOfStream, nextBefore } from "../waiting.ts"
import { responseFormatOf, isTable, tableOptions } from "./tables.ts"
import { objectsIn } from "./fetch.ts"
import { reportEvent } from "./listed.ts"

/** The target of a watch: one kind, or one object of that kind. */
interface WatchTarget {
  readonly kind: ResourceType
  readonly namespace: string
  readonly name: string | undefined
  /**
   * Any further object names on the command line. As in the real kubectl, these objects are printed, and then the
   * command fails because it can watch only one.
   */
  readonly more: readonly string[]
}

/**
 * `kubectl get -w`: prints the existing objects, and then each change until the watch ends. Upstream: GetOptions.watch.
 */
export function* watchAll(call: Call): Run<void> {
  const watched = yield* watchTarget(call)
  const { kind, namespace, name } = watched
  const { accept } = responseFormatOf(call)
  const query = { ...selectorQuery(call), ...(name === undefined ? {} : { fieldSelector: `metadata.name=${name}` }) }
  const first =
    name === undefined
      ? yield* call.client.pages(kind, namespace, query, accept)
      : yield* getNamed(call, watched, accept)
  const show = yield* createWatchPrinter(call, kind)
  if (!call.flags.bool("watch-only")) for (const response of first) yield* show(response, "ADDED")
  if (watched.more.length > 0) throw commandError("you may only watch a single resource or type of resource at a time")
  const { resourceVersion = "" } = metadataOf(first.at(-1) ?? null)
  yield* follow(
    call,
    collectionPath(kind, namespace) + queryText({ ...query, resourceVersion, watch: true }),
    show,
    accept,
  )
}

/** Shows each change that a watch reports, until it ends. */
export function* follow(
  call: Call,
  path: string,
  show: (object: Json, type: string) => Run<void>,
  accept?: string,
): Run<void> {
  const head = yield* call.client.watch(path, accept)
  if (!head.ok) throw new CommandError([head.failure])
  const end = yield* endOfStream(call)
  for (;;) {
    const events = (yield* nextBefore(end)) as StreamBatch<WatchEvent>
    if (events === "over") return
    for (const { type, object } of events) {
      if (type === "ERROR") throw new CommandError([{ type: "status", status: object as unknown as Status }])
      if (type !== "BOOKMARK") yield* show(object, type)
    }
  }
}

const oneType = "you may only specify a single resource type"

function* watchTarget(call: Call): Run<WatchTarget> {
  const what = yield* parseResourceArgs(call, call.args)
  const allNamespaces = call.flags.bool("all-namespaces")
  if (what.type === "objects") {
    const [target, ...more] = what.objects
    if (!target || more.some(({ kind }) => kind !== target.kind)) throw commandError(oneType)
    return { kind: target.kind, namespace: target.namespace, name: target.name, more: more.map(({ name }) => name) }
  }
  const [kind, ...more] = kindsNamed(what)
  if (!kind || more.length > 0) throw commandError(oneType)
  return { kind, namespace: allNamespaces || !kind.namespaced ? "" : call.namespace, name: undefined, more: [] }
}

function* getNamed(
  call: Call,
  { kind, namespace, name = "", more }: WatchTarget,
  accept: string,
): Run<readonly Json[]> {
  const responses: Json[] = []
  for (const requested of [name, ...more]) {
    const attempt = yield* call.client.get(kind, namespace, requested, { accept })
    if (!attempt.ok) throw new CommandError([attempt.failure])
    responses.push(attempt.body)
  }
  return responses
}

/**
 * Returns a function that prints successive responses, as objects or as rows of one table whose columns keep their
 * widths.
 */
function* createWatchPrinter(call: Call, kind: ResourceType): Run<(response: Json, type: string) => Run<void>> {
  const events = call.flags.bool("output-watch-events")
  if (!isTable(call)) {
    const printer = call.flags.text("output") === "name" ? undefined : yield* printerOf(call, { formats: formatsOfGet })
    return function* (response, type) {
      const objects: readonly JsonObject[] = objectsIn({ kind, responses: [response] })
      yield* showObjects(printer, kind, objects, events ? type : undefined)
      yield* reportEvent(call, kind, objects, type)
    }
  }
  const columnWidths: number[] = []
  let options = tableOptions(call, false)
  let columns: Table["columns"] = []
  return function* (response, type) {
    const table = tableIn(response, yield* instantNow())
    // A watch sends its column definitions only once.
    if (table.columns.length > 0) ({ columns } = table)
    const text = tableText(
      kind,
      withEvents({ ...table, columns }, events ? type : undefined),
      { ...options, namespaces: options.namespaces && kind.namespaced },
      columnWidths,
    )
    if (table.rows.length === 0) return
    options = { ...options, headers: false }
    yield* print(text)
    yield* reportEvent(call, kind, { ...table, columns }, type)
  }
}

function withEvents({ columns, rows }: Table, type: string | undefined): Table {
  if (type === undefined) return { columns, rows }
  return {
    columns: [{ name: "Event", priority: 0 }, ...columns],
    rows: rows.map(({ cells, object }) => ({ cells: [type, ...cells], object })),
  }
}

function* showObjects(
  printer: Printer | undefined,
  kind: ResourceType,
  objects: readonly JsonObject[],
  type: string | undefined,
): Run<void> {
  for (const object of objects) {
    if (!printer) yield* print(`${shownName(kind, metadataOf(object).name ?? "")}\n`)
    else yield* printResult(printer(type === undefined ? object : { type, object }))
  }
}
