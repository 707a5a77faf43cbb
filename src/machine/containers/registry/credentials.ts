// Registry credentials, as Docker's config.json and the Secrets that are made from it hold them.
import { fromBase64 } from "../../../core/base/base64.ts"
import { fingerprint } from "../../../core/base/hash.ts"
import { text } from "../../../core/base/json-path.ts"
import { isObject, type Json, type JsonObject } from "../../../core/base/json.ts"
import type { Reference } from "../../../core/api/images/reference.ts"

export type Credentials = { readonly username: string; readonly password: string }

/** Identifies credentials without revealing them. */
export const hashOfCredentials = ({ username, password }: Credentials): string =>
  fingerprint(JSON.stringify([username, password]), 1)

/** The key under which `docker login` stores the credentials for Docker Hub. */
export const dockerHubKey = "https://index.docker.io/v1/"

/** A key of `auths` as a host and an optional path: "https://index.docker.io/v1/" is "docker.io". */
export const scopeOfKey = (key: string): string =>
  key
    .replace(/^https?:\/\//, "")
    .replace(/^([^/]+)\/v[12](?=\/|$)/, "$1")
    .replace(/\/$/, "")
    .replace(/^(index|registry-1)\.docker\.io/, "docker.io")

/** A JSON object, or an empty one if the text is anything else. */
export function parseDockerConfig(json: string): JsonObject {
  try {
    const value = JSON.parse(json) as Json
    return isObject(value) ? value : {}
  } catch {
    return {}
  }
}

/** A `*` in a host name stands for one label. Upstream: URLsMatch in pkg/credentialprovider. */
function covers(scope: string, { host, repository }: Pick<Reference, "host" | "repository">): boolean {
  const [pattern = ""] = scope.split("/")
  const [wanted, labels] = [pattern.split("."), host.split(".")]
  const isHost = wanted.length === labels.length && wanted.every((label, i) => label === "*" || label === labels[i])
  return isHost && repository.slice(host.length).startsWith(scope.slice(pattern.length))
}

/** The entries of `auths` that apply to an image. */
export function credentialsFor(
  auths: Json | undefined,
  image: Pick<Reference, "host" | "repository">,
): readonly Credentials[] {
  return Object.entries(isObject(auths) ? auths : {}).flatMap(([key, entry]) => {
    if (!isObject(entry) || !covers(scopeOfKey(key), image)) return []
    const [username = "", ...password] = fromBase64(text(entry["auth"])).split(":")
    return password.length > 0
      ? { username, password: password.join(":") }
      : { username: text(entry["username"]), password: text(entry["password"]) }
  })
}
