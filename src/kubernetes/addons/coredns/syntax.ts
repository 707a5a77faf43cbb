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
  /** Where it was read, as "PATH:LINE". */
  readonly line: string
}

export interface Block {
  readonly keys: readonly string[]
  readonly directives: readonly Directive[]
}

export class CorefileError extends Error {}

export const parseError = (line: string, message: string): CorefileError =>
  new CorefileError(`${line} - Error during parsing: ${message}`)

export const argumentError = ({ line, name, args }: Directive): CorefileError =>
  parseError(line, `Wrong argument count or unexpected line ending after '${args.at(-1) ?? name}'`)

/** A line that has words. */
export interface Line {
  readonly words: readonly string[]
  readonly path: string
  /** "PATH:LINE" */
  readonly position: string
}

export const linesOf = (text: string, path: string): readonly Line[] =>
  text.split("\n").flatMap((content, index) => {
    const words = [...content.matchAll(/"([^"]*)"|#.*|[^\s#]+/g)]
      .filter(([word]) => !word.startsWith("#"))
      .map(([word, quoted]) => quoted ?? word)
    return words.length > 0 ? { words, path, position: `${path}:${index + 1}` } : []
  })

const depthMax = 10

/** Throws a {@link CorefileError} with CoreDNS's message. */
export function parseBlocks(lines: readonly Line[]): readonly Block[] {
  // An imported line can occur several times, so its position does not identify it.
  const tokens = lines.flatMap(({ words, position: line }, row) => words.map((text) => ({ text, line, row })))
  const lastLine = tokens.at(-1)?.line ?? ""
  let position = 0
  const take = (desired: string): boolean => tokens[position]?.text === desired && ++position > 0
  const restOfLine = (row: number): string[] => {
    const words: string[] = []
    for (let token = tokens[position]; token?.row === row && !/^[{}]$/.test(token.text); token = tokens[++position])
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
        throw new CorefileError(`${lastLine} - Syntax error: Unexpected token '${tokens.at(-1)?.text}', expecting '}'`)
      const { text: name, line, row } = token
      if (depth === 0 && !directiveNames.includes(name)) throw parseError(line, `Unknown directive '${name}'`)
      const args = restOfLine(row)
      if (depth === 0 && tokens[position]?.text === "}" && tokens[position]?.row === row)
        throw parseError(line, "Unexpected '}' because no matching opening brace")
      directives.push({ name, args, line, options: take("{") ? directivesAt(depth + 1, true) : [] })
    }
    return directives
  }
  const blocks: Block[] = []
  for (let first = tokens[position]; first; first = tokens[position]) {
    const words = take("}") ? ["}"] : restOfLine(first.row)
    const keys = words.map((key) => key.replace(/,$/, ""))
    blocks.push({ keys, directives: directivesAt(0, take("{")) })
  }
  return blocks
}
