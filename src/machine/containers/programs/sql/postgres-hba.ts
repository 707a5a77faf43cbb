// pg_hba.conf, which decides how PostgreSQL authenticates a connection.
import { coversAddress, parseCidr } from "../../../../core/base/cidr.ts"
import type { Account } from "./privileges.ts"

export type HbaRule = {
  /** "all", an address range, or `overSocket`. */
  readonly clients: string
  readonly databases: readonly string[]
  readonly users: readonly string[]
  readonly method: string
}

interface Login {
  readonly user: string
  readonly password: string
  readonly database: string
  readonly isOverSocket?: boolean
}

/** How PostgreSQL's messages name a client on the Unix socket. */
const overSocket = "[local]"

/** The file as the image's entrypoint leaves it: initdb trusts local connections, and the entrypoint adds the last line. */
export const initialHba = (
  method: string,
): string => `# TYPE  DATABASE        USER            ADDRESS                 METHOD
local   all             all                                     trust
host    all             all             127.0.0.1/32            trust
host    all             all             ::1/128                 trust

host all all all ${method}
`

const ruleSyntax =
  /^(?:local (?<local>[\w,-]+ [\w,-]+)|(?<type>host(?:ssl|nossl)?) (?<remote>[\w,-]+ [\w,-]+) (?<clients>all|[\da-f.:]+\/\d+)) (?<method>trust|reject|password|md5|scram-sha-256)$/

/** Returns the rules, or why the file cannot be used. */
export function parseHba(text: string): readonly HbaRule[] | string {
  if (!/^[ \t]*[^#\s]/m.test(text)) return 'configuration file "pg_hba.conf" contains no entries'
  const rules: HbaRule[] = []
  for (const [index, line] of text.split("\n").entries()) {
    const fields = line.replace(/#.*/, "").trim().split(/\s+/).join(" ")
    if (fields === "") continue
    const { local, type, remote, clients = overSocket, method } = ruleSyntax.exec(fields)?.groups ?? {}
    const [databases = [], users = []] = (local ?? remote ?? "").split(" ").map((list) => list.split(","))
    const isBadRange = clients.includes("/") && !parseCidr(clients)
    if (method === undefined || isBadRange || databases.includes("samerole"))
      return `line ${index + 1} of pg_hba.conf is invalid or not simulated: ${fields}`
    // No simulated connection is encrypted.
    if (type !== "hostssl") rules.push({ clients, databases, users, method })
  }
  return rules
}

function applies({ clients, databases, users }: HbaRule, { user, database }: Login, client: string): boolean {
  const names = (list: readonly string[], name: string): boolean => list.includes("all") || list.includes(name)
  const isClient = client === overSocket ? clients === client : clients === "all" || coversAddress(clients, client)
  const isDatabase = names(databases, database) || (databases.includes("sameuser") && database === user)
  return isClient && isDatabase && names(users, user)
}

/** Applies the first rule that matches a connection. Returns the error for the client, if any. */
export function whyDenied(
  rules: readonly HbaRule[],
  accounts: readonly Account[],
  login: Login,
  address: string,
): string | undefined {
  const { user, password, database } = login
  const client = login.isOverSocket ? overSocket : address
  const method = rules.find((rule) => applies(rule, login, client))?.method
  const connection = `host "${client}", user "${user}", database "${database}", no encryption`
  if (method === undefined) return `FATAL:  no pg_hba.conf entry for ${connection}`
  if (method === "reject") return `FATAL:  pg_hba.conf rejects connection for ${connection}`
  const account = accounts.find((each) => each.user === user)
  if (method === "trust") return account ? undefined : `FATAL:  role "${user}" does not exist`
  if (password === "") return "fe_sendauth: no password supplied"
  return account?.password === password ? undefined : `FATAL:  password authentication failed for user "${user}"`
}
