// In Debian, Ubuntu, Alpine and Red Hat images, /var/run is a symbolic link to /run.
import { linkText } from "../../../core/base/link-text.ts"
import type { ProcessSecurity } from "../security.ts"
import { mountAt, type Mount } from "./mounts.ts"

interface Root {
  readonly mounts: readonly Mount[]
  readonly files: Readonly<Record<string, string>>
  readonly security?: ProcessSecurity
  readonly system?: string | undefined
}

const resolved = (path: string): string => path.replace(/^\/var\/run(?=\/|$)/, "/run")

/** A path as the container's mounts have it. */
export const throughRunLink = ({ files }: Pick<Root, "files">, path: string): string =>
  files["/var/run"] === linkText("/run") ? resolved(path) : path

const withResolvedKeys = <T>(byPath: Readonly<Record<string, T>>): Record<string, T> =>
  Object.fromEntries(Object.entries(byPath).map(([path, value]) => [resolved(path), value]))

/** Adds the link to a new container. Like runc, it follows the link when it mounts a volume below /var/run. */
export function withRunLink<R extends Root>(root: R): R {
  const { mounts, files, security, system } = root
  if (system === undefined || system === "busybox" || mountAt(mounts, "/var")) return root
  return {
    ...root,
    mounts: mounts.map((mount) => ({ ...mount, path: resolved(mount.path) })),
    files: { ...withResolvedKeys(files), "/var/run": linkText("/run") },
    ...(security?.owners && { security: { ...security, owners: withResolvedKeys(security.owners) } }),
  }
}
