// Finds uses of newer APIs in one source file. Parsing everything that ships would take 15 seconds, so patterns find
// candidates in the text, and only a file that has one is parsed, to drop comments, strings and local names.
import type { NewerApi, NewerApis } from "./compat-data.ts"
import { readSyntax, type RegExpSource } from "./syntax.ts"

export interface Source {
  readonly path: string
  readonly text: string
}

export interface Use {
  readonly api: NewerApi
  readonly offset: number
}

interface Candidate extends Use {
  /** The global variable that the use begins with. The file may declare a variable of its own with that name. */
  readonly global?: string
}

/** A name and its first member, as in `window.URL.parse`. Groups: keyword, global object, name, member and call. */
const globalPattern =
  /(?<![\w$.])(?:(new|instanceof|extends) )?(?:(window|self|globalThis)\??\.)?([A-Za-z]\w+)(?:\??\.(\w+)|(?=((?:\?\.)?\())|)/g
/** A method that is called, or a property of several words. A property such as `image` says too little. */
const memberPattern = /(?<!\.)\.(?:(\w+)(?=(?:\?\.)?\()|([a-z]+[A-Z]\w*))/g
const parentheses = String.raw`\((?:[^()]|\((?:[^()]|\([^()]*\))*\))*\)`
/** A member of a value whose class is evident: an iterator, or the result of `new`. */
const typedMemberPattern = new RegExp(
  String.raw`(?:\.(?:keys|values|entries)\(\)|\.matchAll${parentheses}|new (\w+)(?:<[^()]*>)?${parentheses})\s*\.(\w+)`,
  "g",
)
/** A method, or a property or field with a value or type. The second group matches if it is evidently a function. */
const definitionPattern =
  /(?:(?:^|[{,;}])[ \t]*(?:(?:readonly|static|async|get) )*|(?:this|prototype)\.)([a-z]\w*)\??(?=([(<]|(?::| ?=) ?(?:async )?(?:[(<]|function|\w+ ?=>))|:| ?=[^=])/gm
const regExpHint =
  /\/[dgimsy]*v[dgimsy]*(?![\w/])|["'][dgimsy]*v[dgimsy]*["']\s*\)|\(\?(?:[ims]+-?[ims]*|-[ims]+):|\(\?<(\w+)>.*\(\?<\1>/

/** The names of newer members that these sources define for objects of their own. */
export function definedMembers(sources: readonly Source[], { byMemberName }: NewerApis): ReadonlySet<string> {
  const defined = new Set<string>()
  for (const { text } of sources)
    for (const { 1: name = "", 2: asFunction } of text.matchAll(definitionPattern))
      if (byMemberName.has(name) && (asFunction || /[A-Z]/.test(name))) defined.add(name)
  return defined
}

export interface Search {
  readonly apis: NewerApis
  /** These are not recognized by their name alone. */
  readonly ownMembers: ReadonlySet<string>
  /** It is asked before the file is parsed, which it usually makes unnecessary. */
  readonly isAllowed: (api: NewerApi) => boolean
}

/** The uses that are not allowed. */
export function findUses(source: Source, search: Search): readonly Use[] {
  const uses = [...(isScript(source.path) ? scriptUses(source, search) : []), ...cssUses(source.text, search.apis)]
  return uses.filter(({ api }) => !search.isAllowed(api))
}

export const isScript = (path: string): boolean => /\.[cm]?[jt]sx?$/.test(path)

/** The bundler rewrites only the style sheets that it imports, and not CSS in a string or in `public/`. */
function* cssUses(text: string, { cssFunctions }: NewerApis): Iterable<Use> {
  for (const [name, api] of cssFunctions) {
    // A name without a hyphen, such as `round`, is likelier to be JavaScript.
    const offset = name.includes("-") ? text.indexOf(`${name}(`) : -1
    if (offset >= 0) yield { api, offset }
  }
}

function scriptUses(source: Source, { apis, ownMembers, isAllowed }: Search): readonly Use[] {
  const { text } = source
  const candidates = [...globalsIn(text, apis), ...membersIn(text, apis, ownMembers)].filter(
    ({ api }) => !isAllowed(api),
  )
  if (candidates.length === 0 && !regExpHint.test(text)) return []
  const { identifierOffsets, declaredNames, regExps } = readSyntax(source.path, text)
  return [
    ...candidates.filter(({ offset, global = "" }) => identifierOffsets.has(offset) && !declaredNames.has(global)),
    ...regExps.flatMap((regExp) => newerSyntaxOf(regExp, apis).map((api) => ({ api, offset: regExp.offset }))),
  ]
}

function* globalsIn(text: string, apis: NewerApis): Iterable<Candidate> {
  for (const { 1: keyword, 2: globalObject, 3: name = "", 4: member, 5: call, index } of text.matchAll(globalPattern)) {
    // A name by itself is nearly always a local variable, or a word in a comment.
    if (!keyword && !globalObject && !member && !call) continue
    const api = apiAt(name, member, keyword === "new", apis)
    if (api) yield { api, global: globalObject ?? name, offset: index + (keyword ? keyword.length + 1 : 0) }
  }
}

/** The global objects whose class has the same name with a capital letter. */
const classes: ReadonlyMap<string, string> = new Map(
  ["Document", "Navigator", "Performance", "Crypto", "History", "Location", "Screen"].map((name) => [
    name.toLowerCase(),
    `${name}.prototype`,
  ]),
)

function apiAt(name: string, member: string | undefined, isNew: boolean, { byPath }: NewerApis): NewerApi | undefined {
  const path = member === undefined ? name : `${classes.get(name) ?? name}.${member}`
  return byPath.get(name) ?? byPath.get(path) ?? (isNew ? byPath.get(`new ${path}`) : undefined)
}

function* membersIn(text: string, apis: NewerApis, ownMembers: ReadonlySet<string>): Iterable<Candidate> {
  for (const { 1: method, 2: property = "", index } of text.matchAll(memberPattern)) {
    const name = method ?? property
    const api = apis.byMemberName.get(name)
    if (api && !ownMembers.has(name)) yield { api, offset: index + 1 }
  }
  for (const { 0: whole, 1: global, 2: name = "", index } of text.matchAll(typedMemberPattern)) {
    const api = apis.byPath.get(`${global ?? "Iterator"}.prototype.${name}`)
    if (api) yield { api, offset: index + whole.length - name.length, ...(global && { global }) }
  }
}

/** The bundler cannot rewrite these, so an older browser throws when it evaluates the expression. */
function newerSyntaxOf({ pattern, flags }: RegExpSource, { regExp }: NewerApis): readonly NewerApi[] {
  const groups = pattern.replaceAll(/\\.|\[(?:\\.|[^\]\\])*\]/g, "_")
  return [
    flags.includes("v") && regExp.unicodeSets,
    /\(\?[ims-]+:/.test(groups) && regExp.modifiers,
    /\(\?<(\w+)>.*\(\?<\1>/.test(groups) && regExp.duplicateNames,
  ].flatMap((api) => api || [])
}
