import * as Dropdown from "@radix-ui/react-dropdown-menu"
import { ChevronRight, Copy, Cpu, Maximize2, Minimize2, Wrench } from "lucide-react"
import { createPortal } from "react-dom"
import { unreachable } from "../../../core/base/assert.ts"
import type { HostView, ProcessView } from "../../../worker/protocol/protocol.ts"
import { useWorld } from "../../cluster/engine/world.ts"
import { itemStyle, MenuItems } from "../../widgets/menu-items.tsx"
import { actionsOfProcess, commonActionsOfHost, replacementActions } from "../../tools/actions/machine-actions.ts"
import { actionsOfNode, actionsOfObject } from "../../tools/actions/object-actions.ts"
import { tryCopy } from "../../cluster/engine/try-copy.ts"
import { subjectOf } from "../../view-state/selection.ts"
import { useText } from "../../widgets/text.ts"
import { Submenu, SubmenuContent, useFocusFirstItem } from "../../widgets/menu.tsx"
import { StatusShape } from "../../widgets/shape.tsx"
import { focus, cardElement, useFocus, closeMenu } from "../../view-state/diagram-focus.ts"
import type { Text } from "../../../messages/format.ts"
import { diagramView, showView } from "../../view-state/diagram-view.ts"
import { isPodKey, setCardOpen } from "../../view-state/opened-cards.ts"
import { setSelection } from "../../view-state/settings.ts"
import type { Action } from "../../widgets/action.ts"
import { lazyComponent } from "../../widgets/lazy.tsx"
import { inspectableRoles } from "../../../worker/protocol/machine.ts"
import { processCondition, processLook } from "./process-status.ts"

const CallMenu = lazyComponent(async () => (await import("./map/call-menu.tsx")).CallMenu, { silent: true })

/** Opens a card in place, or closes it. A Pod or a machine that this view cannot open gets the whole pane. */
function openingActions(t: Text, id: string, ownView?: "pod" | "machine"): readonly Action[] {
  const disclosure = cardElement(id)?.dataset["disclosure"]
  if (disclosure === "open")
    return [
      {
        id: "close-card",
        icon: Minimize2,
        name: t("views>card>close"),
        press: "Escape",
        run: () => setCardOpen(id, false),
      },
    ]
  if (!disclosure && (!ownView || diagramView.getState().view === ownView)) return []
  const run = (): void => {
    if (disclosure) return setCardOpen(id, true)
    setSelection(id)
    showView(diagramView.getState().view)
    showView(ownView)
  }
  return [{ id: "open-card", icon: Maximize2, name: t("views>card>open"), run }]
}

/** The diagram's menu: the actions for a machine, a process or an object in its present state. */
export function Menu() {
  const t = useText()
  const menu = useFocus((state) => state.menu)
  const onFocus = useFocusFirstItem()
  const close = (open: boolean): void => {
    if (open) return
    const target = menu?.opener ?? cardElement(focus.getState().tabStop)
    closeMenu()
    // Here and not once the menu is gone: the next key may come before that, and would go nowhere.
    // If the chosen item has opened a dialog, the focus stays there.
    if (!document.activeElement?.closest("[role=dialog]")) target?.focus({ preventScroll: true })
  }
  return (
    <Dropdown.Root open={menu !== undefined} onOpenChange={close} modal={false}>
      {/* Before Safari 18.4, the diagram's query container would be the origin of a fixed position. */}
      {createPortal(
        <Dropdown.Trigger asChild>
          <span
            aria-hidden="true"
            tabIndex={-1}
            className="pointer-events-none fixed size-0"
            style={{ left: menu?.x ?? 0, top: menu?.y ?? 0 }}
          />
        </Dropdown.Trigger>,
        document.body,
      )}
      <Dropdown.Portal>
        <Dropdown.Content
          align="start"
          sideOffset={4}
          collisionPadding={8}
          aria-label={t("diagram>menuOf", { name: menu?.about ?? "" })}
          data-testid="menu"
          className="floating appear z-40 max-h-(--radix-dropdown-menu-content-available-height) max-w-[min(380px,calc(100vw-16px))] min-w-60 overflow-y-auto p-1"
          onFocus={onFocus}
          onCloseAutoFocus={(event) => event.preventDefault()}
        >
          {menu && <Items about={menu.about} />}
        </Dropdown.Content>
      </Dropdown.Portal>
    </Dropdown.Root>
  )
}

function Items({ about }: { readonly about: string }) {
  const hosts = useWorld((state) => state.hosts)
  const subject = subjectOf(about, hosts)
  switch (subject.type) {
    case "host":
      return <HostItems name={subject.host} />
    case "process":
      return <ProcessItems host={subject.host} name={subject.process} />
    case "object":
      return <ObjectItems id={subject.key} />
    default:
      return unreachable(subject)
  }
}

function HostItems({ name }: { readonly name: string }) {
  const t = useText()
  const host = useWorld(({ hosts }) => hosts.get(name))
  const node = useWorld(({ nodes }) => nodes.get(name))
  if (!host) return null
  const processes = host.processes.filter(
    (process) => !cardElement(`${name}/${process.name}`) && actionsOfProcess(t, host, process).length > 0,
  )
  const upkeep = [...(node ? actionsOfNode(t, node) : []), ...replacementActions(t, host)]
  return (
    <>
      <Heading>{name}</Heading>
      <MenuItems
        actions={[
          ...commonActionsOfHost(t, host),
          ...(inspectableRoles.includes(host.role) ? openingActions(t, name, "machine") : []),
        ]}
      />
      {processes.length + upkeep.length > 0 && <Line />}
      {processes.length > 0 && (
        <Submenu id="machine-processes" icon={Cpu} name={t("topology>processes")}>
          {processes.map((process) => (
            <ProcessMenu key={process.name} host={host} process={process} />
          ))}
        </Submenu>
      )}
      {upkeep.length > 0 && (
        <Submenu id="manage-node" icon={Wrench} name={t("topology>manageNode")}>
          <MenuItems actions={upkeep} />
        </Submenu>
      )}
    </>
  )
}

/** A submenu with the actions for one process. */
function ProcessMenu({ host, process }: { readonly host: HostView; readonly process: ProcessView }) {
  const t = useText()
  const condition = processCondition(host, process)
  return (
    <Dropdown.Sub>
      <Dropdown.SubTrigger
        className={`${itemStyle} data-[state=open]:bg-hover`}
        data-testid={`process-${process.name}`}
      >
        <StatusShape status={processLook(host, process)} size={12} />
        <span className="grow">{process.name}</span>
        <span className="text-tiny text-muted">{t(`process>${condition}`)}</span>
        <ChevronRight size={14} strokeWidth={1.75} aria-hidden="true" className="shrink-0 text-muted" />
      </Dropdown.SubTrigger>
      <SubmenuContent>
        <MenuItems actions={actionsOfProcess(t, host, process)} />
      </SubmenuContent>
    </Dropdown.Sub>
  )
}

function ProcessItems({ host: hostName, name }: { readonly host: string; readonly name: string }) {
  const t = useText()
  const host = useWorld(({ hosts }) => hosts.get(hostName))
  const process = host?.processes.find((each) => each.name === name)
  const actions = host && process ? actionsOfProcess(t, host, process) : []
  return (
    <>
      <Heading>{name}</Heading>
      {actions.length === 0 && <p className="max-w-60 px-2 pb-1.5 text-small text-muted">{t("action>nothing")}</p>}
      <MenuItems actions={actions} />
    </>
  )
}

/** A Pod or a Service. */
function ObjectItems({ id }: { readonly id: string }) {
  const t = useText()
  const view = useWorld(({ pods, resources }) => pods.get(id) ?? resources.get(id))
  if (!view) return null
  return (
    <>
      <Heading>{view.name}</Heading>
      <MenuItems actions={actionsOfObject(t, view)} />
      <Line />
      {diagramView.getState().view === "application" && <CallMenu workload={id} />}
      <MenuItems
        actions={[
          ...openingActions(t, id, isPodKey(id) ? "pod" : undefined),
          { id: "copy-name", icon: Copy, name: t("views>card>copyName"), run: () => void tryCopy(view.name) },
        ]}
      />
    </>
  )
}

const Line = () => <Dropdown.Separator className="my-1 h-px bg-line" />

function Heading({ children }: { readonly children: string }) {
  return (
    <Dropdown.Label translate="no" className="select-text px-2 pt-1 pb-1.5 text-small font-semibold text-muted">
      {children}
    </Dropdown.Label>
  )
}
