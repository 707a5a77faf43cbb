// The mounts that a privileged container has made itself.
import { deepFreeze } from "../../../core/base/freeze.ts"
import type { Disk } from "../../../core/sim/types.ts"
import type { ProcessSecurity } from "../security.ts"
import type { Mount } from "./mounts.ts"

interface Mounting {
  readonly container: string
  readonly mounts: readonly Mount[]
  readonly security?: ProcessSecurity
}

export const ownMountsKey = (container: string): string => `containers/${container}/mounts`

export const mountsOf = (disk: Disk, { container, mounts, security }: Mounting): readonly Mount[] =>
  (security?.privileged && (disk.read(ownMountsKey(container)) as readonly Mount[] | undefined)) || mounts

export const setOwnMounts = (disk: Disk, { container }: Mounting, mounts: readonly Mount[]): void =>
  disk.write(ownMountsKey(container), deepFreeze(mounts))
