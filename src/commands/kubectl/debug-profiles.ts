import type { JsonObject } from "../../core/base/json.ts"

/** The target of `kubectl debug`: an ephemeral container, a copy of a Pod, or a Pod on a node. */
export type DebugStyle = "ephemeral" | "copy" | "node"

/** The fields that a profile sets in the debug container and in its Pod's spec. */
interface Settings {
  readonly container?: JsonObject
  readonly spec?: JsonObject
}

const adding = (...add: readonly string[]): JsonObject => ({ securityContext: { capabilities: { add } } })
const privileged = { securityContext: { privileged: true } }
const restricted = {
  securityContext: {
    allowPrivilegeEscalation: false,
    capabilities: { drop: ["ALL"] },
    runAsNonRoot: true,
    seccompProfile: { type: "RuntimeDefault" },
  },
}
const hostNamespaces = { hostIPC: true, hostNetwork: true, hostPID: true }
const hostRoot: Settings = {
  container: { volumeMounts: [{ name: "host-root", mountPath: "/host" }] },
  spec: { ...hostNamespaces, volumes: [{ name: "host-root", hostPath: { path: "/" } }] },
}

/** The built-in profiles. Upstream: kubectl/pkg/cmd/debug/profiles.go. */
export const debugProfiles: Readonly<Record<string, (style: DebugStyle) => Settings>> = {
  general: (style) => (style === "node" ? hostRoot : { container: adding("SYS_PTRACE") }),
  legacy: (style) => (style === "node" ? hostRoot : {}),
  baseline: () => ({}),
  restricted: () => ({ container: restricted }),
  netadmin: (style) => ({ container: adding("NET_ADMIN", "NET_RAW"), spec: style === "node" ? hostNamespaces : {} }),
  sysadmin: (style) =>
    style === "node" ? { ...hostRoot, container: { ...hostRoot.container, ...privileged } } : { container: privileged },
}
