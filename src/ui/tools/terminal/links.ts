import { gapWords, topicOfOutput } from "../../../core/base/manual-topics.ts"
import { urlOfTyped } from "../../../core/base/url.ts"

/** Resolves names in terminal output to the selection keys of the page's objects. */
export interface Names {
  /** Whether this is a kind's name, short name or name with its group: "po", "deployment.apps". */
  isKind(name: string): boolean
  /**
   * The key of the object with this name, within the kind and namespace if they are given. If several objects of the
   * given kind match, the one in the default namespace wins. Undefined if there is no match, or if the name remains
   * ambiguous.
   */
  find(name: string, kind: string | undefined, namespace: string | undefined): string | undefined
}

/** The range of a line that names an object. `end` is exclusive. */
export interface Link {
  readonly start: number
  readonly end: number
  readonly key: string
}

const word = /[a-z0-9](?:[a-z0-9.-]*[a-z0-9])?(?:\/[a-z0-9](?:[a-z0-9.-]*[a-z0-9])?)?/g
/** How many rows to search upwards for a table's header. */
const rowsMax = 200

/**
 * The objects that the line of output at `row` names. `lineAt` returns the line that starts in a row, or undefined if
 * that row continues a wrapped line.
 */
export function linksIn(lineAt: (row: number) => string | undefined, row: number, names: Names): readonly Link[] {
  const line = lineAt(row) ?? ""
  const table = tableOf(lineAt, row, names)
  const namespace = table?.namespaceColumn === true ? /^\S+/.exec(line)?.[0] : undefined
  return Array.from(line.matchAll(word)).flatMap(({ 0: text, index: start }): Link[] => {
    const isName = table !== undefined && start === table.nameAt
    const key = keyOf(text, isName ? table.kind : undefined, isName ? namespace : undefined, isName, names)
    return key === undefined ? [] : [{ start: start + Math.max(0, key.from), end: start + text.length, key: key.key }]
  })
}

function keyOf(
  text: string,
  kind: string | undefined,
  namespace: string | undefined,
  isName: boolean,
  names: Names,
): { readonly key: string; readonly from: number } | undefined {
  const slash = text.indexOf("/")
  if (slash < 0) {
    // Outside a table's NAME column, link only hyphenated Pod and node names, which are unlikely to be ordinary words.
    const key =
      isName || /-/.test(text)
        ? (names.find(text, kind ?? (isName ? undefined : "pod"), namespace) ??
          (isName ? undefined : names.find(text, "node", undefined)))
        : undefined
    return key === undefined ? undefined : { key, from: 0 }
  }
  const [first, second] = [text.slice(0, slash), text.slice(slash + 1)]
  if (names.isKind(first)) {
    const key = names.find(second, first, namespace)
    return key === undefined ? undefined : { key, from: 0 }
  }
  // "default/web-1" is a namespace and a name.
  const key = names.find(second, "pod", first)
  return key === undefined ? undefined : { key, from: slash + 1 }
}

interface Table {
  readonly kind: string | undefined
  readonly nameAt: number
  readonly namespaceColumn: boolean
}

/**
 * Finds the kubectl table that contains a row. Its header is the nearest line above that starts with NAME or NAMESPACE,
 * with no empty line or prompt in between. Its kind is read from the command on the line above the header.
 */
function tableOf(lineAt: (row: number) => string | undefined, row: number, names: Names): Table | undefined {
  for (let at = row - 1; at >= 0 && at > row - rowsMax; at--) {
    const head = lineAt(at)
    if (head === undefined) continue
    if (head === "" || /[$#] /.test(head)) return undefined
    const found = /^(NAMESPACE\s+(?:LAST SEEN\s+)?)?NAME(?=\s|$)/.exec(head)
    if (!found) continue
    return {
      kind: requestedKind(lineBefore(lineAt, at), names),
      nameAt: (found[1] ?? "").length,
      namespaceColumn: found[1] !== undefined,
    }
  }
  return undefined
}

function lineBefore(lineAt: (row: number) => string | undefined, row: number): string {
  let at = row - 1
  while (at > 0 && lineAt(at) === undefined) at--
  return lineAt(at) ?? ""
}

/** The kind in a get command: "po" in "learner@laptop:~$ kubectl get -A po". */
function requestedKind(line: string, names: Names): string | undefined {
  const words = line.split(/\s+/)
  const get = words.indexOf("get")
  return get < 0 ? undefined : words.slice(get + 1).find((each) => names.isKind(each))
}

/** The words "not simulated" in the line at `row`. The link's key is the manual's topic for that message. */
export function gapLinksIn(lineAt: (row: number) => string | undefined, row: number): readonly Link[] {
  const line = lineAt(row) ?? ""
  const words = gapWords.exec(line)
  if (!words) return []
  let command: string | undefined
  for (let at = row - 1; at >= 0 && at > row - rowsMax && command === undefined; at--)
    command = /^\S* ?[$#] (.*)/.exec(lineAt(at) ?? "")?.[1]
  return [{ start: words.index, end: words.index + words[0].length, key: topicOfOutput(line, command ?? "") }]
}

const localAddress =
  /(?:http:\/\/[\w.-]+(?::\d+)?|\b(?:localhost|127\.0\.0\.1):\d+)(?:\/(?:[^\s"'<>|]*[^\s"'<>|.,;:)])?)?/g

/** The addresses in a line that the simulated browser can try. The link's key is the URL. */
export const addressesIn = (line: string): readonly Link[] =>
  [...line.matchAll(localAddress)].flatMap(({ 0: text, index: start }) => {
    const key = urlOfTyped(text)
    return key === undefined ? [] : [{ start, end: start + text.length, key }]
  })

/** The address that a command's output invites the user to open. Errors and pages mention others. */
export function announcedAddress(output: string): string | undefined {
  const [line = ""] = /^(Forwarding from|Starting to serve on|Visit|Open) .*|^http:\/\/\S+$/m.exec(output) ?? []
  return addressesIn(line)[0]?.key
}
