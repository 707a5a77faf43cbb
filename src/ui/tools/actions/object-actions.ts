import {
  ArrowDown,
  ArrowUp,
  Ban,
  CircleCheck,
  History,
  PencilLine,
  RotateCw,
  Send,
  Trash2,
  type LucideIcon,
} from "lucide-react"
import type { HostView, NodeView, PodView, ResourceView } from "../../../worker/protocol/protocol.ts"
import type { Text } from "../../../messages/format.ts"
import { openActions } from "./open-page.ts"
import { runLine } from "../../cluster/engine/command-log.ts"
import { commandsOf, type Commandable, type ObjectCommand } from "../../cluster/engine/object-commands.ts"
import { editObject } from "../editor/edit-object.ts"
import { world } from "../../cluster/engine/world.ts"
import { can } from "../../cluster/engine/policy.ts"
import { sendTraffic } from "./send-traffic.ts"
import type { Action } from "../../widgets/action.ts"

const icons: Readonly<Record<ObjectCommand["id"], LucideIcon>> = {
  edit: PencilLine,
  "scale-up": ArrowUp,
  "scale-down": ArrowDown,
  restart: RotateCw,
  undo: History,
  cordon: Ban,
  uncordon: CircleCheck,
  delete: Trash2,
}

/** The kubectl actions for an object. "edit" opens the page's editor; all others run their command on the laptop. */
export const commandActions = (t: Text, object: Commandable): readonly Action[] =>
  commandsOf(object, world.getState().booted?.kinds ?? []).map(({ id, line, destructive }) => ({
    id: `command-${id}`,
    icon: icons[id],
    name: t(`command>${id}`),
    line,
    destructive,
    run: () => void (id === "edit" ? editObject(object) : runLine(line)),
  }))

/** The actions for a Pod or another resource. */
export const actionsOfObject = (t: Text, view: PodView | ResourceView): readonly Action[] => [
  ...("kind" in view ? openActions(t, view) : []),
  ...("endpoints" in view && view.endpoints && can("changeTraffic") && hasUsers(world.getState().hosts.values())
    ? [
        {
          id: "send-requests",
          icon: Send,
          name: t("traffic>sendHere"),
          hint: t("traffic>offerHint"),
          run: () => sendTraffic(view),
        },
      ]
    : []),
  ...commandActions(
    t,
    "kind" in view ? view : { kind: "Pod", apiVersion: "v1", namespace: view.namespace, name: view.name },
  ),
]

export const actionsOfNode = (t: Text, { name, unschedulable }: NodeView): readonly Action[] =>
  commandActions(t, { kind: "Node", apiVersion: "v1", namespace: "", name, unschedulable })

const hasUsers = (hosts: Iterable<HostView>): boolean => [...hosts].some(({ role }) => role === "users")
