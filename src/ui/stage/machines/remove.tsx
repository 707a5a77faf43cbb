import { runLine } from "../../cluster/engine/command-log.ts"
import { focusDiagram } from "../../view-state/diagram-focus.ts"
import { act } from "../../cluster/engine/connection.ts"
import { useWorld } from "../../cluster/engine/world.ts"
import { useText } from "../../widgets/text.ts"
import { Window } from "../../widgets/window.tsx"
import { confirmRemoval, type Removal } from "../../tools/actions/machine-removal.ts"
import { Button } from "../../widgets/button.tsx"

const close = (): void => confirmRemoval(undefined)

/** The dialog that explains the consequences of removing a machine or zone, and asks for confirmation. */
export function Remove({ removal: { type, name } }: { readonly removal: Removal }) {
  const t = useText()
  const count = useWorld(
    ({ hosts }) => [...hosts.values()].filter(({ zone, role }) => role === "worker" && zone === name).length,
  )
  const hasCloud = useWorld(({ hosts }) => hosts.has("cloud"))
  const zone = type === "zone"
  const remove = (): void => {
    act(zone ? { type: "topology/remove-zone", zone: name } : { type: "topology/remove-node", node: name })
    close()
  }
  return (
    <Window
      title={t(`topology>ask>${type}`, { name, count })}
      about={t(zone ? "topology>ask>machines" : "topology>ask>machine")}
      className="w-[min(460px,calc(100vw-24px))] overflow-y-auto compact:p-4"
      testId="remove-dialog"
      close={close}
      leave={focusDiagram}
    >
      <p className="mt-2 text-muted">
        {t(hasCloud ? "topology>ask>afterCloud" : zone ? "topology>ask>afterZone" : "topology>ask>after")}
      </p>
      {!zone && <CordonOffer name={name} />}
      <div className="mt-4 flex justify-end gap-2">
        <Button variant="secondary" onClick={close}>
          {t("topology>ask>keep")}
        </Button>
        <Button variant="primary" onClick={remove} data-testid="remove-yes">
          {t("topology>ask>remove")}
        </Button>
      </div>
    </Window>
  )
}

/** Offers to cordon the Node first. */
function CordonOffer({ name }: { readonly name: string }) {
  const t = useText()
  const node = useWorld(({ nodes }) => [...nodes.values()].find(({ host }) => host === name))
  if (!node || node.unschedulable) return null
  const line = `kubectl cordon ${node.name}`
  return (
    <p className="mt-3 flex flex-wrap items-center gap-2 text-muted">
      {t("topology>ask>gently")}
      <button
        translate="no"
        type="button"
        className="rounded-card border border-line px-2 py-0.5 font-mono text-small text-text hover:bg-hover"
        onClick={() => {
          void runLine(line)
          close()
        }}
      >
        {line}
      </button>
    </p>
  )
}
