import { MapPlus, PackagePlus, Plus, Trash2 } from "lucide-react"
import { addonNames, addonPath } from "../../../core/base/addons.ts"
import type { Text } from "../../../messages/format.ts"
import { act } from "../../cluster/engine/connection.ts"
import { runLine } from "../../cluster/engine/command-log.ts"
import { confirmRemoval, type Zone } from "./machine-removal.ts"
import type { Action } from "../../widgets/action.ts"
import { world } from "../../cluster/engine/world.ts"
import { can } from "../../cluster/engine/policy.ts"

/**
 * The actions on the whole cluster, in menu groups. The actions that the diagram offers on each zone are included, so
 * that they are available from the keyboard.
 */
export const actionsOfCluster = (t: Text, zones: readonly Zone[]): readonly (readonly Action[])[] => [
  ...(can("changeMachines") ? additions(t, zones) : []),
  addonActions(t),
  can("changeMachines") ? zoneRemovals(t, zones) : [],
]

const additions = (t: Text, zones: readonly Zone[]): readonly (readonly Action[])[] => [
  zones.map(({ zone }) => ({
    id: `add-node-${zone}`,
    icon: Plus,
    name: t("topology>addNode", { zone }),
    hint: t("topology>addNodeHint"),
    run: () => act({ type: "topology/add-node", zone }),
  })),
  [
    {
      id: "add-zone",
      icon: MapPlus,
      name: t("topology>addZone"),
      hint: t("topology>addZoneHint"),
      run: () => act({ type: "topology/add-zone" }),
    },
  ],
]

const zoneRemovals = (t: Text, zones: readonly Zone[]): readonly Action[] =>
  zones
    .filter(({ removable }) => removable)
    .map(({ zone }) => ({
      id: `remove-${zone}`,
      icon: Trash2,
      name: t("topology>removeZone", { zone }),
      hint: t("topology>removeZoneHint"),
      run: () => confirmRemoval({ type: "zone", name: zone }),
    }))

/** The actions that install each add-on whose manifest is on the simulated laptop. */
const addonActions = (t: Text): readonly Action[] =>
  addonNames
    .filter((name) => can("installAddons") && world.getState().files.has(addonPath(name)))
    .map((name) => {
      const line = `kubectl apply -f ${addonPath(name)}`
      return {
        id: `install-${name}`,
        icon: PackagePlus,
        name: t(`addons>${name}`),
        line,
        run: () => void runLine(line),
      }
    })
