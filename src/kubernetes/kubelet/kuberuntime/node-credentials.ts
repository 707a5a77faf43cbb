// The registry credentials in a node's own files, which every Pod on the node can use. Upstream: pkg/credentialprovider.
import { deepFreeze } from "../../../core/base/freeze.ts"
import type { Json } from "../../../core/base/json.ts"
import { minutes, plus } from "../../../core/base/time.ts"
import { parseDockerConfig } from "../../../machine/containers/registry/credentials.ts"
import { readThroughLinks } from "../../../machine/shell/links.ts"
import type { Context } from "../../../core/sim/types.ts"
import type { KubeletState } from "../kubelet-state.ts"

/**
 * The first of these files that exists is the only one used. systemd starts the kubelet in / and without HOME, so the
 * files in /root are not among them.
 */
const searchPaths = [
  "/var/lib/kubelet/config.json",
  "/config.json",
  "/.docker/config.json",
  "/var/lib/kubelet/.dockercfg",
  "/.dockercfg",
]
const cacheLifetime = minutes(5)

function readAuths({ disk }: Context): Json {
  const readEntry = (path: string): string | undefined => {
    const entry = disk.read(path)
    return typeof entry === "string" ? entry : undefined
  }
  for (const path of searchPaths) {
    const text = readThroughLinks(readEntry, path)
    if (text === undefined) continue
    const config = parseDockerConfig(text)
    return path.endsWith(".dockercfg") ? config : (config["auths"] ?? {})
  }
  return {}
}

/** The credentials by registry. A change to the files takes effect when the cache expires or the kubelet restarts. */
export function nodeAuths(state: KubeletState, context: Context): Json {
  if (!state.registryAuths || context.now >= state.registryAuths.expiresAt)
    state.registryAuths = deepFreeze({ auths: readAuths(context), expiresAt: plus(context.now, cacheLifetime) })
  return state.registryAuths.auths
}
