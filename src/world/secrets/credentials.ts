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

/** A name such as STRIPE_KEY or DB_PASS_PROD may hold a key or a setting. Its value decides. */
const mayHoldKey = (name: string, value: string): boolean =>
  /(_KEY|_AUTH)$|(^|_)(PASS|TOKEN|SECRET)_/.test(name) &&
  !/_(FILE|PATH|DIR|URL|URI|NAME|REF|ID|TYPE|ENDPOINT|HOST|ARN)$/.test(name) &&
  /^(?=.*\d)(?=.*[a-zA-Z])[^\s:]{8,}$/.test(value)

/** Such as `existingSecret: db-login`. */
const namesSecret = (name: string, value: string): boolean =>
  /[Ss]ecret(Key)?$/.test(name) &&
  !/client|jwt|session|cookie/i.test(name) &&
  /^([a-z]{1,10}|[a-z]+([-./][a-z]+)+)$/.test(value)

/** Whether a value is a switch, a type or a gap, and so is never private. */
export const isKeyword = (value: string): boolean =>
  /^(true|false|yes|no|on|off|null|none|undefined|string|required|~|-|0|1|<[\w -]+>|%\w|\*+|)$/i.test(value)

/** Whether a text begins with a variable, a command or a template that stands for a value. */
export const isReference = (text: string): boolean =>
  /^(\$([A-Z]+(_[A-Z\d]+)+|PASSWORD|TOKEN|RANDOM|\d)\b|\$\{.*\}|\$\(.*\)|`.*`|\{\{.*\}\})/.test(text)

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
  // The value may follow an anchor or a tag, or be on the next line.
  const [skipped] = (syntax === "yaml" &&
    /^(?:&[\w-]+ +(?=[^\s#])|!!\w+ +|\r?\n +(?=\S)(?!- |#|.*:\s))/.exec(rest)) || [""]
  if (skipped !== "") return valueAt(text, at + skipped.length, syntax, before)
  const alias = syntax === "yaml" && /^\*([\w-]+)/.exec(rest)?.[1]
  if (alias && text.includes(`&${alias} `)) return undefined
  const quoted = quotedValue.exec(rest)
  if (quoted) return spanOf(quoted[3]?.length ?? 1, quoted[1] ?? quoted[2] ?? quoted[4] ?? "")
  const block = /^([|>][-+]?\r?\n\s+)(\S.*)/.exec(rest)
  if (block) return spanOf(block[1]?.length ?? 0, block[2] ?? "")
  if (isCode(rest)) return undefined
  // Any other alias or anchor, like an unclosed quote, is a mistake that the copy must keep.
  const [marker] = /^["'*&!]?/.exec(rest) as RegExpExecArray
  const bare = syntax === "yaml" ? bareScalar(rest.slice(marker.length), before) : bareWord(rest, before)
  return spanOf(syntax === "yaml" ? marker.length : 0, bare)
}

function bareScalar(rest: string, before: string): string {
  const isInBraces = /[{[][^}\]]*$/.test(before)
  const isInQuotes = /["']/.test(before)
  const [line] = /^.*/.exec(rest) as RegExpExecArray
  const [value = ""] = line.split(isInBraces ? /[,}\]]|\\n| #/ : isInQuotes ? /["']|\\n| #/ : /\\n| #/)
  // A property of an object in a program.
  return /^[\w.]+[,;]$/.test(value.trim()) ? "" : value.trimEnd()
}

function bareWord(rest: string, before: string): string {
  const quote = /(["'])[\w-]*=?$/.exec(before)?.[1]
  const end = quote
    ? new RegExp(`\\\\*${quote}|\\n|\\\\+n`)
    : isCommand(rest, before)
      ? /[\s"';&|<>]|\\+[n"]/
      : /[\s"']|\\+[n"]/
  const [word = ""] = rest.split(end)
  // The next setting of a list, a query or a connection string.
  return (word.split(/[;,&][\w. -]+=/)[0] ?? "").replace(/[;,)}\]]+$/, "")
}

/** In a command, `;` or `|` ends a word. In a line of a `.env` file, they may be part of the password. */
const isCommand = (rest: string, before: string): boolean =>
  /^\S*[ \t]+[^\s#]/.test(rest) || (/\w \S*$/.test(before.replace(/^\s*export /, "")) && !/[;?&,]$/.test(before))

const identifier = String.raw`(?<![\w.-])(?<name>[\w.-]{2,80})`
const quote = String.raw`\\*["']?`
/** What separates two items of a list: a space on a command line, and a comma or a dash in YAML. */
const nextItem = String.raw`${quote}(?: *,\s*|\s+- +| +)`
/** What separates two fields of a mapping. */
const nextField = String.raw`(?:[\s,]|#.*\n){1,400}`

/** Each ends where a value begins. */
const beforeValue: readonly (readonly [RegExp, Syntax])[] = [
  [new RegExp(String.raw`${identifier}(?:${quote} *:(?: +|(?=\r?\n))|\\*": *)`, "g"), "yaml"],
  [new RegExp(String.raw`${identifier}(?:=| = )`, "g"), "word"],
  [
    new RegExp(String.raw`name${quote}: *${quote}${identifier}${quote}${nextField}${quote}value${quote}: *`, "g"),
    "yaml",
  ],
  [new RegExp(String.raw`(?<![\w-])(?<name>--[\w-]{2,80})${nextItem}(?![-<|>&;]|["']-)`, "g"), "word"],
  [/^[ \t]*(?<name>requirepass|masterauth) +/gm, "word"],
  [/\bdefine\( *['"](?<name>\w{2,80})['"] *, */g, "word"],
  [/^ENV +(?<name>\w{2,80}) +/gm, "word"],
  [/\b(?<name>PASSWORD|password) +(?=')/g, "word"],
]

/** A variable whose value is written above its name. */
const valueFirst = new RegExp(
  String.raw`(?<key>[-{] *${quote}value${quote}: *)[^\n]{1,${valueCharactersMax}}?[\s,]+${quote}name${quote}: *${quote}${identifier}`,
  "g",
)

/** A program, and its arguments up to a flag, on a command line or in a list. */
const flagOf = (program: string, flag: string): string => String.raw`\b(?:${program})\b(?:.|\n *-){0,400}?[ "',]${flag}`

const argument = String.raw`["']?((?<=")[^"\n]+|(?<=')[^'\n]+|[^\s"',;&|\]]+)`

/** What is encoded is meant for a Secret, but may be a name as well as a password. */
export const encodingCommand = "a base64 command"

/** Each has the password as its last group. */
const passwords: readonly (readonly [name: string, pattern: RegExp])[] = [
  ["a URL", /:\/\/[^\s/:@"']{0,200}:(?!\d+[/?,;])([^\s"'@]{1,400}(?:@[^\s"'@/,]{0,200}){0,5})(?=@)/g],
  ["a URL", /:\/\/((?=[\w-]*\d)[\w-]{10,400})(?=@)/g],
  ["a URL", /\w:([^\s"':]{1,400})(?=@(?:tcp|unix)\()/g],
  ["a curl command", /\bcurl\b.{0,400}? (?:-u|--user)[ =]?["']?[^\s:]{1,200}:([^\s"']+)/g],
  [
    "a mysql command",
    new RegExp(flagOf(String.raw`(?:mysql|mariadb)(?:-?admin|-?dump)?(?![-:./])`, "-p") + argument, "g"),
  ],
  ["a redis-cli command", new RegExp(flagOf("redis-cli", "-a") + nextItem + argument, "g")],
  ["a docker command", new RegExp(flagOf("(?:docker|podman) login", "-p +") + argument, "g")],
  ["a login command", new RegExp(String.raw`\becho +(?:-n +)?${argument}(?=["']? *\|.{0,400}--password-stdin)`, "g")],
  ["an XML element", /<(?:\w{0,40}[pP]assword|secret|token)>([^<\n]{1,400})(?=<\/)/g],
  [
    "an htpasswd command",
    new RegExp(
      String.raw`\bhtpasswd +(?:-\w+ +)*-\w*b\w* +(?:[^\s|;&>]+ +){1,3}${argument}(?=["']? *(?:[|;&>)]|$))`,
      "gm",
    ),
  ],
  ["a .pgpass file", /^[\w.*-]{1,200}:(?:\d{4,5}|\*):[\w*-]{1,80}:[\w*-]{1,80}:(\S+)$/gm],
  [
    encodingCommand,
    new RegExp(
      String.raw`\b(?:echo|printf) +(?:-n +|["']?%s["']? +)?${argument}(?=["']? *\| *base64(?! +(?:-d|-D|--decode)))`,
      "g",
    ),
  ],
  ["an SQL statement", /\bidentified (?:with \w+ )?by '([^'\n]+)/gi],
  ["an Authorization header", /\b(?:Bearer|Basic) +(?=[\w+/.=-]+[\dA-Z=])([\w+/.=-]{8,})/g],
  ["a private key", /PRIVATE KEY-----(?:\s|\\+n)+([^-]{16,20000}[\w=])(?=(?:\s|\\+n)+-----END)/g],
]

function lineBefore(text: string, at: number): string {
  const near = text.slice(Math.max(0, at - 200), at)
  return near.slice(near.lastIndexOf("\n") + 1)
}

export function credentialsIn(text: string): readonly Credential[] {
  const found: Credential[] = []
  const add = (name: string, span: Span | undefined, isNamed = true): void => {
    if (!span) return
    const value = text.slice(span.start, span.end)
    const isOther = isKeyword(value) || isPath(value) || namesSecret(name, value)
    const isLiteral = !isReference(text.slice(span.start, span.start + valueCharactersMax))
    if (!isOther && isLiteral && (isNamed || mayHoldKey(name, value))) found.push({ name, value, ...span })
  }
  const addNamed = (name: string, at: number, syntax: Syntax, before: () => string): void => {
    const isNamed = isCredentialName(name)
    if (isNamed || /KEY|AUTH|PASS|TOKEN|SECRET/.test(name)) add(name, valueAt(text, at, syntax, before()), isNamed)
  }
  for (const [pattern, syntax] of beforeValue)
    for (const { 0: whole, groups, index } of text.matchAll(pattern))
      addNamed(groups?.["name"] ?? "", index + whole.length, syntax, () => lineBefore(text, index))
  for (const { groups: { name = "", key = "" } = {}, index } of text.matchAll(valueFirst))
    addNamed(name, index + key.length, "yaml", () => key.charAt(0))
  for (const [name, pattern] of passwords)
    for (const { 0: whole, 1: value = "", index } of text.matchAll(pattern))
      add(name, { start: index + whole.length - value.length, end: index + whole.length })
  return found
}
