// Maps kinds to REST resources, from the API server's discovery documents.
import { listAt, textAt } from "../../core/base/json-path.ts"
import { isObject, type Json } from "../../core/base/json.ts"
import type { Watched } from "../client/informer.ts"

export interface TypeMeta {
  readonly apiVersion: string
  readonly kind: string
}

export type Resource = Pick<Watched, "group" | "version" | "plural" | "namespaced">

export const typeKey = ({ apiVersion, kind }: TypeMeta): string => `${apiVersion}/${kind}`

/** The apiVersion and kind of a value from the operator's code, if it has valid ones. */
export function typeIn(value: Json | undefined): TypeMeta | undefined {
  if (!isObject(value)) return undefined
  const [apiVersion, kind] = [textAt(value, "apiVersion"), textAt(value, "kind")]
  return /^([a-z\d][a-z\d.-]*\/)?[a-z\d-]+$/.test(apiVersion) && kind !== "" ? { apiVersion, kind } : undefined
}

export const discoveryPath = (apiVersion: string): string =>
  `/${apiVersion.includes("/") ? "apis" : "api"}/${apiVersion}`

/** The resource of a type in an APIResourceList. */
export function resourceIn(list: Json, { apiVersion, kind }: TypeMeta): Resource | undefined {
  const found = listAt(isObject(list) ? list : undefined, "resources").find(
    (each) => each["kind"] === kind && !textAt(each, "name").includes("/"),
  )
  const [version = "", group = ""] = apiVersion.split("/").toReversed()
  return found && { group, version, plural: textAt(found, "name"), namespaced: found["namespaced"] === true }
}

export const noMatches = ({ apiVersion, kind }: TypeMeta): string =>
  `no matches for kind "${kind}" in version "${apiVersion}"`
