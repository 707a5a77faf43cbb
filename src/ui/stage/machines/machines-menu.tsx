import { Server } from "lucide-react"
import { Fragment, type ReactNode } from "react"
import { MenuItems } from "../../widgets/menu-items.tsx"
import { actionsOfCluster } from "../../tools/actions/cluster-actions.ts"
import { useText } from "../../widgets/text.ts"
import { MenuSeparator, Submenu } from "../../widgets/menu.tsx"
import { useZones } from "../../tools/actions/machine-removal.ts"

export function MachinesSubmenu(): ReactNode {
  const t = useText()
  const groups = actionsOfCluster(t, useZones()).filter((actions) => actions.length > 0)
  if (groups.length === 0) return null
  return (
    <Submenu id="machines" icon={Server} name={t("topology>open")}>
      {groups.map((actions, i) => (
        <Fragment key={actions[0]?.id}>
          {i > 0 && <MenuSeparator />}
          <MenuItems actions={actions} />
        </Fragment>
      ))}
    </Submenu>
  )
}
