import type { ComponentProps, ReactNode } from "react"
import { useDelayedFlag } from "../platform/use-delayed-flag.ts"
import { useWorld } from "../cluster/engine/world.ts"

/** The progress bar appears only for a wait longer than this. */
const delayMillis = 500

/** A loading message, with a progress bar after a short delay. */
export function Waiting({ text, ...rest }: ComponentProps<"div"> & { readonly text: string }) {
  const late = useDelayedFlag(true, delayMillis)
  return (
    <div {...rest}>
      <p>{text}</p>
      {late && <progress aria-label={text} className="appear mt-2 h-1 w-40 max-w-full accent-accent" />}
    </div>
  )
}

/** A wait for the simulation. It ends if the simulation stops, which has its own message. */
export function WaitingForCluster(props: ComponentProps<typeof Waiting>): ReactNode {
  return useWorld(({ failed }) => failed === undefined) && <Waiting {...props} />
}
