import { MoveRight, Spline } from "lucide-react"
import type { ReactNode } from "react"
import { useWorld } from "../../../cluster/engine/world.ts"
import { chooseCall } from "../../../view-state/opened-cards.ts"
import { MenuItems } from "../../../widgets/menu-items.tsx"
import { Submenu } from "../../../widgets/menu.tsx"
import { calleeName } from "./speech.ts"
import { mapText } from "./text.ts"

/** A workload's calls in its card's menu. This is how a keyboard chooses an arrow, and how a folded one is reached. */
export function CallMenu({ workload }: { readonly workload: string }): ReactNode {
  const system = useWorld(({ diagram }) => diagram.map)
  const calls = system?.calls.filter(({ from }) => from === workload) ?? []
  if (!system || calls.length === 0) return null
  return (
    <Submenu id="calls" icon={Spline} name={mapText("call>menu")}>
      <MenuItems
        actions={calls.map((call) => ({
          id: `call-${call.id}`,
          icon: MoveRight,
          name: calleeName(call, system),
          hint: mapText(`kind>${call.kind}`),
          run: () => chooseCall(call.id),
        }))}
      />
    </Submenu>
  )
}
