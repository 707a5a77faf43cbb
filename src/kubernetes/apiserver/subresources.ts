import type { Kind } from "../../core/api/kind.ts"
import { specialSubresources, type Subresource } from "./special-subresources.ts"
import { get } from "./verbs/get.ts"
import { patch } from "./verbs/patch.ts"
import { proxy } from "./verbs/proxy.ts"
import { update } from "./verbs/update.ts"

/** A subresource that is part of the object, and is read and written like the object. */
const part: Subresource = { handlers: { get, patch, update } }
const proxyVerbs = { create: proxy, delete: proxy, get: proxy, patch: proxy, update: proxy }
const parts: readonly string[] = ["status", "approval", "ephemeralcontainers", "resize"]

/** The named subresource, if the kind has it and it is implemented. */
export function subresourceOf({ subresources, kind }: Kind, name: string): Subresource | undefined {
  if (!subresources.includes(name)) return undefined
  if (name === "proxy") return { handlers: proxyVerbs, kind: { group: "", version: "v1", kind: `${kind}ProxyOptions` } }
  return parts.includes(name) ? part : Object.hasOwn(specialSubresources, name) ? specialSubresources[name] : undefined
}
