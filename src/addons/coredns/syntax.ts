// The syntax of a Corefile: server blocks of directives, each with arguments and an optional block of options.

export const corefilePath = "/etc/coredns/Corefile"

/** The plugins that CoreDNS 1.14 is built with. */
const directiveNames: readonly string[] = [
  "acl",
  "any",
  "auto",
  "autopath",
  "azure",
  "bind",
  "bufsize",
  "cache",
  "cancel",
  "chaos",
  "clouddns",
  "debug",
  "dns64",
  "dnssec",
  "dnstap",
  "erratic",
  "errors",
  "etcd",
  "file",
  "forward",
  "geoip",
  "grpc",
  "grpc_server",
  "header",
  "health",
  "hosts",
  "https",
  "https3",
  "k8s_external",
  "kubernetes",
  "loadbalance",
  "local",
  "log",
  "loop",
  "metadata",
  "minimal",
  "multisocket",
  "nomad",
  "nsid",
  "on",
  "pprof",
  "prometheus",
  "proxyproto",
  "quic",
  "ready",
  "reload",
  "rewrite",
  "root",
  "route53",
  "secondary",
  "sign",
  "template",
  "timeouts",
  "tls",
  "trace",
  "transfer",
  "tsig",
  "view",
  "whoami",
]

export interface Directive {
  readonly name: string
  readonly args: readonly string[]
  readonly options: readonly Directive[]
  readonly line: number
}

export interface Block {
  readonly keys: readonly string[]
  readonly directives: readonly Directive[]
}

export class CorefileError extends Error {}

export const parseError = (line: number, message: string): CorefileError =>
  new CorefileError(`${corefilePath}:${line} - Error during parsing: ${message}`)

export const argumentError = ({ line, name, args }: Directive): CorefileError =>
  parseError(line, `Wrong argument count or unexpected line ending after '${args.at(-1) ?? name}'`)

interface Token {
  readonly text: string
  readonly line: number
}

const tokensOf = (text: string): Token[] =>
  text
    .split("\n")
    .flatMap((content, index) =>
      [...content.matchAll(/"([^"]*)"|#.*|[^\s#]+/g)]
        .filter(([word]) => !word.startsWith("#"))
        .map(([word, quoted]) => ({ text: quoted ?? word, line: index + 1 })),
    )

const depthMax = 10

/** Throws a {@link CorefileError} with CoreDNS's message. */
export function parseBlocks(text: string): readonly Block[] {
  const tokens = tokensOf(text)
  const lastLine = tokens.at(-1)?.line ?? 1
  let position = 0
  const take = (desired: string): boolean => tokens[position]?.text === desired && ++position > 0
  const restOfLine = (line: number): string[] => {
    const words: string[] = []
    for (let token = tokens[position]; token?.line === line && !/^[{}]$/.test(token.text); token = tokens[++position])
      words.push(token.text)
    return words
  }
  const directivesAt = (depth: number, braced: boolean): Directive[] => {
    const directives: Directive[] = []
    while (!take("}")) {
      const token = tokens[position++]
      if (!token && !braced) break
      if (depth > depthMax || (!token && depth > 0)) throw parseError(lastLine, "Unexpected EOF")
      if (!token)
        throw new CorefileError(
          `${corefilePath}:${lastLine} - Syntax error: Unexpected token '${tokens.at(-1)?.text}', expecting '}'`,
        )
      const { text: name, line } = token
      if (depth === 0 && name !== "import" && !directiveNames.includes(name))
        throw parseError(line, `Unknown directive '${name}'`)
      const args = restOfLine(line)
      if (depth === 0 && tokens[position]?.text === "}" && tokens[position]?.line === line)
        throw parseError(line, "Unexpected '}' because no matching opening brace")
      directives.push({ name, args, line, options: take("{") ? directivesAt(depth + 1, true) : [] })
    }
    return directives
  }
  const blocks: Block[] = []
  for (let first = tokens[position]; first; first = tokens[position]) {
    const words = take("}") ? ["}"] : restOfLine(first.line)
    const keys = words.map((key) => key.replace(/,$/, ""))
    blocks.push({ keys, directives: keys[0] === "import" ? [] : directivesAt(0, take("{")) })
  }
  return blocks
}
