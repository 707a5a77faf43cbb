// Who may pull from and push to a repository.
import type { Disk } from "../../../core/sim/types.ts"
import { internalHost } from "../images/absent.ts"
import type { DeclaredImage } from "../images/declared.ts"
import { isDescribed, referenceOf } from "../images/index.ts"
import type { Reference } from "../../../core/api/images/reference.ts"
import { hashOfCredentials, type Credentials } from "./credentials.ts"
import type { PushRefusal, Unauthorized } from "./protocol.ts"

export interface RegistryData {
  readonly disk: Disk
  readonly declared: readonly DeclaredImage[]
}

const accountKey = (host: string, username: string): string => `accounts/${host}/${username}`

/** The credentials of the declared images whose names pass a test. */
const declaredAccounts = ({ declared }: RegistryData, matches: (name: Reference) => boolean): readonly Credentials[] =>
  declared.flatMap(({ name, credentials }) => {
    const reference = referenceOf(name)
    return credentials && reference && matches(reference) ? [credentials] : []
  })

const isAmong = (accounts: readonly Credentials[], given: Credentials): boolean =>
  accounts.some(({ username, password }) => username === given.username && password === given.password)

const isAccount = (data: RegistryData, host: string, given: Credentials): boolean =>
  data.disk.read(accountKey(host, given.username)) === hashOfCredentials(given) ||
  isAmong(
    declaredAccounts(data, (name) => name.host === host),
    given,
  )

/** There is no sign-up page, so a user's first login creates the account, unless the host's accounts are declared. */
export function logIn(data: RegistryData, host: string, given: Credentials): boolean {
  const key = accountKey(host, given.username)
  const isOpen = declaredAccounts(data, (name) => name.host === host).length === 0
  if (isOpen && data.disk.read(key) === undefined) data.disk.write(key, hashOfCredentials(given))
  return isAccount(data, host, given)
}

/** The first credentials that open a private repository. */
export function authorizePull(
  data: RegistryData,
  { host, repository }: Reference,
  offered: readonly Credentials[],
): Credentials | "public" | Unauthorized {
  const members = declaredAccounts(data, (name) => name.repository === repository)
  if (members.length === 0 && !repository.startsWith(`${internalHost}/private/`)) return "public"
  const accepted = offered.find((each) => (members.length > 0 ? isAmong(members, each) : isAccount(data, host, each)))
  return accepted ?? (offered.length === 0 ? "no credentials" : "bad credentials")
}

/** Only the public repositories of registry.internal take anonymous pushes. On Docker Hub, users have a namespace each. */
export function whyNotPush(
  data: RegistryData,
  reference: Reference,
  offered: readonly Credentials[],
): PushRefusal | undefined {
  const { host, repository } = reference
  const access = authorizePull(data, reference, offered)
  if (access !== "public") return typeof access === "string" ? access : undefined
  if (host === internalHost) return undefined
  const user = offered.find((each) => isAccount(data, host, each))
  const isForeign = host === "docker.io" && !repository.startsWith(`docker.io/${user?.username.toLowerCase()}/`)
  return !user || isForeign || isDescribed(repository) || repository.startsWith("docker.io/library/")
    ? "denied"
    : undefined
}
