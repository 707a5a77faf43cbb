import { eviction, scale, tokenRequest } from "../../core/api/kinds/subresources.ts"
import type { GroupVersionKind } from "../../core/api/meta.ts"
import type { Handler } from "./exchange.ts"
import { bind } from "./verbs/binding.ts"
import { evict } from "./verbs/eviction.ts"
import { exec } from "./verbs/exec.ts"
import { log } from "./verbs/log.ts"
import { getScale, patchScale, updateScale } from "./verbs/scale.ts"
import { requestToken } from "./verbs/token.ts"
import { update } from "./verbs/update.ts"

/** A subresource: its handlers by verb, and its kind if that differs from the parent's. */
export interface Subresource {
  readonly handlers: Readonly<Record<string, Handler>>
  readonly kind?: GroupVersionKind
}

/**
 * Subresources with their own handlers. They perform an action or offer a view, instead of exposing a part of the
 * object.
 */
export const specialSubresources: Readonly<Record<string, Subresource>> = {
  finalize: { handlers: { update } },
  scale: { handlers: { get: getScale, patch: patchScale, update: updateScale }, kind: scale },
  binding: { handlers: { create: bind }, kind: { group: "", version: "v1", kind: "Binding" } },
  eviction: { handlers: { create: evict }, kind: eviction },
  attach: { handlers: { create: exec, get: exec }, kind: { group: "", version: "v1", kind: "PodAttachOptions" } },
  exec: { handlers: { create: exec, get: exec }, kind: { group: "", version: "v1", kind: "PodExecOptions" } },
  portforward: {
    handlers: { create: exec, get: exec },
    kind: { group: "", version: "v1", kind: "PodPortForwardOptions" },
  },
  log: { handlers: { get: log } },
  token: { handlers: { create: requestToken }, kind: tokenRequest },
}
