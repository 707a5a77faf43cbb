import { seconds, type Micros } from "../../../../core/base/time.ts"
import { useWorld } from "../../../cluster/engine/world.ts"
import { useCan } from "../../../cluster/engine/policy.ts"
import { isLive } from "../../../platform/is-live.ts"

/** The cluster's time in whole seconds, if the user has rewound. */
export const useRewoundTo = (): Micros | undefined =>
  useWorld(({ now, end }) => (now < end ? seconds(Math.floor(now / seconds(1))) : undefined))

export const useCanRewind = (): boolean => useCan("rewind") && !isLive
