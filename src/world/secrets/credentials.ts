// Finds the places where a text gives a password, by their form alone: `DB_PASSWORD=…`, `postgres://app:…@db`. The text
// may be YAML, JSON, a command line or a configuration file, and need not be valid.

export interface Span {
  readonly start: number
  readonly end: number
}

export interface Credential extends Span {
  /** The variable, key or flag that it is given to, or else a phrase such as "a URL". */
  readonly name: string
  /** As written, without its quotes. */
  readonly value: string
}

const wordsOf = (name: string): readonly string[] =>
  name
    .replaceAll(/([a-z])([A-Z])/g, "$1 $2")
    .toLowerCase()
    .match(/[a-z]+/g) ?? []

const password = /passw(or)?d|passphrase|(?<!by|com)pass$|(^| )(pwd|pw|pin)$|^masterauth$/
const otherCredential =
  /(token|secret|credentials?|(api|secret|access|private|auth|app|encryption|signing|master|license) ?key( base)?)$/
/** The last words of settings such as PASSWORD_FILE, which are about a password and do not hold it. */
const setting =
  / (file|path|dir|url|name|key|ref|field|type|method|encryption|policy|length|min|max|age|days|enabled|required|secret)$/

export function isCredentialName(name: string): boolean {
  const words = wordsOf(name).join(" ")
  return otherCredential.test(words) || (password.test(words) && !setting.test(words))
}

/** Such as `existingSecret: db-login`. */
const namesSecret = (name: string, value: string): boolean =>
  /[Ss]ecret(Key)?$/.test(name) && !/client|jwt/i.test(name) && /^[a-z]+([-./][a-z]+)*$/.test(value)

/** Whether a value only stands for another: a variable, a template, a file, a switch or a type. */
export const isReference = (value: string): boolean =>
  /^(\$([A-Z]+(_[A-Z\d]+)+|PASSWORD|TOKEN|RANDOM|\d)|\$\{.*|\$\(.*|`.*|\{\{.*|<[\w -]+>|%\w|\*+)$/s.test(value) ||
  /^(true|false|yes|no|on|off|null|none|undefined|string|required|~|-|0|1|)$/i.test(value)

const isPath = (value: string): boolean => /^[.~]?(\/[a-z.][a-z._-]*)+$/.test(value)

/** An expression of a program, or a list or mapping of YAML. */
const isCode = (rest: string): boolean =>
  /^((process|os|this|self|req|request|config|env|args)\.[a-zA-Z]|(await|new) |[a-zA-Z_.]+\(.*\)[,;]?$|[[{=(]\s|\[.*\]|\{.*\})/.test(
    rest.split("\n", 1)[0]?.padEnd(2) ?? "",
  )

const quotedValue = /^(?:"((?:[^"\\\n]|\\.)*)"|'((?:'\\''|''|[^'\n])*)'|(\\+")(.*?)\3)/
const valueCharactersMax = 4_000

type Syntax = "yaml" | "word"

/** The value that begins at `at`. `before` is the text in front of its name, on the same line. */
function valueAt(text: string, at: number, syntax: Syntax, before: string): Span | undefined {
  const rest = text.slice(at, at + valueCharactersMax)
  const spanOf = (offset: number, value: string): Span => ({ start: at + offset, end: at + offset + value.length })
  const quoted = quotedValue.exec(rest)
  if (quoted) return spanOf(quoted[3]?.length ?? 1, quoted[1] ?? quoted[2] ?? quoted[4] ?? "")
  const block = /^([|>][-+]?\r?\n\s+)(\S.*)/.exec(rest)
  if (block) return spanOf(block[1]?.length ?? 0, block[2] ?? "")
  if (isCode(rest)) return undefined
  // An alias, an anchor or an unclosed quote is a mistake that the copy must keep.
  const [marker] = /^["'*&!]?/.exec(rest) as RegExpExecArray
  const bare = syntax === "yaml" ? bareScalar(rest.slice(marker.length), before) : bareWord(rest, before)
  return spanOf(syntax === "yaml" ? marker.length : 0, bare)
}

function bareScalar(rest: string, before: string): string {
  const isInBraces = /[{[][^}\]]*$/.test(before)
  const isInQuotes = /["']/.test(before)
  const [line] = /^.*/.exec(rest) as RegExpExecArray
  const [value = ""] = line.split(isInBraces ? /[,}\]]|\\n| #/ : isInQuotes ? /["']|\\n| #/ : / #/)
  // A property of an object in a program.
  return /^[\w.]+[,;]$/.test(value.trim()) ? "" : value.trimEnd()
}

function bareWord(rest: string, before: string): string {
  const quote = /(["'])[\w-]*=?$/.exec(before)?.[1]
  const [word = ""] = rest.split(quote ? new RegExp(`\\\\*${quote}|\\n`) : /[\s"']|\\+[n"]/)
  // The next setting of a list, a query or a connection string.
  return (word.split(/[;,&][\w. -]+=/)[0] ?? "").replace(/[;,)}\]]+$/, "")
}

const identifier = String.raw`(?<![\w.-])(?<name>[\w.-]{2,80})`
const quote = String.raw`\\*["']?`
/** What separates two items of a list: a space on a command line, and a comma or a dash in YAML. */
const nextItem = String.raw`${quote}(?: *,\s*|\s+- +| +)`

/** Each ends where a value begins. */
const beforeValue: readonly (readonly [RegExp, Syntax])[] = [
  [new RegExp(String.raw`${identifier}(?:${quote} *: +|\\*": *)`, "g"), "yaml"],
  [new RegExp(String.raw`${identifier}(?:=| = )`, "g"), "word"],
  [new RegExp(String.raw`name${quote}: *${quote}${identifier}${quote}[\s,]+${quote}value${quote}: *`, "g"), "yaml"],
  [new RegExp(String.raw`(?<![\w-])(?<name>--[\w-]{2,80})${nextItem}(?![-<|>&;]|["']-)`, "g"), "word"],
  [/^[ \t]*(?<name>requirepass|masterauth) +/gm, "word"],
  [/\b(?<name>PASSWORD|password) +(?=')/g, "word"],
]

/** A variable whose value is written above its name. */
const valueFirst = new RegExp(
  String.raw`(?<key>[-{] *${quote}value${quote}: *)[^\n]{1,${valueCharactersMax}}?[\s,]+${quote}name${quote}: *${quote}${identifier}`,
  "g",
)

/** Each has the password as its last group. */
const passwords: readonly (readonly [name: string, pattern: RegExp])[] = [
  ["a URL", /:\/\/[^\s/:@"']{0,200}:(?!\d+[/?,;])([^\s"'@]{1,400}(?:@[^\s"'@/,]{0,200}){0,5})(?=@)/g],
  ["a URL", /:\/\/([\w-]{20,400})(?=@)/g],
  ["a URL", /\w:([^\s"':]{1,400})(?=@(?:tcp|unix)\()/g],
  ["a curl command", /\bcurl\b.{0,400}? (?:-u|--user)[ =]?["']?[^\s:]{1,200}:([^\s"']+)/g],
  ["a mysql command", /\b(?:mysql|mariadb)\w*\b.{0,400}? -p["']?([^\s"',]+)/g],
  ["a redis-cli command", /\bredis-cli\b.{0,400}? -a +["']?([^\s"',]+)/g],
  ["a docker command", /\b(?:docker|podman) login\b.{0,400}? -p +["']?([^\s"']+)/g],
  ["an SQL statement", /\bidentified (?:with \w+ )?by '([^'\n]+)/gi],
  ["an Authorization header", /\b(?:Bearer|Basic) +(?=[\w+/.=-]*[\dA-Z=])([\w+/.=-]{12,})/g],
  ["a private key", /PRIVATE KEY-----(?:\s|\\+n)+([^-]{16,20000}[\w=])(?=(?:\s|\\+n)+-----END)/g],
]

function lineBefore(text: string, at: number): string {
  const near = text.slice(Math.max(0, at - 200), at)
  return near.slice(near.lastIndexOf("\n") + 1)
}

export function credentialsIn(text: string): readonly Credential[] {
  const found: Credential[] = []
  const add = (name: string, span: Span | undefined): void => {
    const value = span ? text.slice(span.start, span.end) : ""
    if (span && !isReference(value) && !isPath(value) && !namesSecret(name, value)) found.push({ name, value, ...span })
  }
  const addNamed = ({ groups, index }: RegExpExecArray, offset: number, syntax: Syntax): void => {
    const name = groups?.["name"] ?? ""
    if (isCredentialName(name)) add(name, valueAt(text, index + offset, syntax, lineBefore(text, index)))
  }
  for (const [pattern, syntax] of beforeValue)
    for (const match of text.matchAll(pattern)) addNamed(match, match[0].length, syntax)
  for (const match of text.matchAll(valueFirst)) {
    const { name = "", key = "" } = match.groups ?? {}
    const at = match.index + key.length
    if (isCredentialName(name)) add(name, valueAt(text, at, "yaml", key.charAt(0)))
  }
  for (const [name, pattern] of passwords)
    for (const { 0: whole, 1: value = "", index } of text.matchAll(pattern))
      add(name, { start: index + whole.length - value.length, end: index + whole.length })
  return found
}
