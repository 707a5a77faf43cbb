import { useState, type FormEvent } from "react"
import { world } from "../../cluster/engine/world.ts"
import { useText } from "../../widgets/text.ts"
import { EtcdFields, etcdOf } from "./etcd-fields.tsx"
import { PodNetworkField, podNetworkIn } from "./pod-network-field.tsx"
import { RuntimeField, runtimesOf } from "./runtime-field.tsx"
import { SetupFields, setupOf } from "./setup-fields.tsx"
import { ProviderField, providerOf } from "./provider-field.tsx"
import { Window } from "../../widgets/window.tsx"
import { Button } from "../../widgets/button.tsx"
import { AddonFields, addonsIn } from "./addon-fields.tsx"
import { navigate } from "../../navigation/navigate.ts"
import { closeDialog } from "../../view-state/settings.ts"

/** The New cluster dialog, which asks for the topology. The open cluster stays saved. */
export function NewClusterDialog() {
  const t = useText()
  const [isManual, setManual] = useState(false)
  const start = (event: FormEvent<HTMLFormElement>): void => {
    event.preventDefault()
    const form = new FormData(event.currentTarget)
    const number = (name: string): number => Number(form.get(name))
    const topology = {
      ...providerOf(form),
      zones: number("zones"),
      nodes: number("nodes"),
      controlPlanes: number("controlPlanes"),
      ...etcdOf(form),
      ...runtimesOf(form),
      ...podNetworkIn(form),
      ...setupOf(form),
      ...addonsIn(form),
    }
    void navigate({ type: "new-cluster", seed: number("seed"), topology })
    closeDialog()
  }
  return (
    <Window
      title={t("cluster>freshTitle")}
      about={t("cluster>freshHint")}
      className="w-[min(400px,calc(100vw-24px))] overflow-y-auto"
      testId="fresh"
      close={closeDialog}
    >
      <form id="fresh" className="mt-3 grid grid-cols-2 gap-2" onSubmit={start}>
        <NumberField
          name="seed"
          label={t("cluster>seed")}
          initial={world.getState().booted?.seed ?? 1}
          max={2 ** 31 - 1}
          min={0}
        />
        <NumberField name="zones" label={t("cluster>zones")} initial={3} max={26} min={1} />
        <NumberField name="nodes" label={t("cluster>nodes")} initial={3} max={5_000} min={0} />
        <NumberField name="controlPlanes" label={t("cluster>controlPlanes")} initial={1} max={5} min={1} />
        <EtcdFields />
        <RuntimeField />
        <SetupFields onManual={setManual} />
        <PodNetworkField isManual={isManual} />
        <ProviderField isManual={isManual} />
        <AddonFields isManual={isManual} />
      </form>
      <div className="mt-4 flex justify-end gap-2">
        <Button variant="secondary" onClick={closeDialog}>
          {t("cluster>keep")}
        </Button>
        <Button type="submit" form="fresh" variant="primary" data-testid="fresh-cluster-yes">
          {t("cluster>freshDo")}
        </Button>
      </div>
    </Window>
  )
}

function NumberField({
  name,
  label,
  initial,
  min,
  max,
}: {
  readonly name: string
  readonly label: string
  readonly initial: number
  readonly min: number
  readonly max: number
}) {
  return (
    <label className="grid gap-1 text-small text-muted">
      {label}
      <input
        type="number"
        name={name}
        defaultValue={initial}
        min={min}
        max={max}
        className="w-full rounded-card border border-line bg-canvas px-2 py-1 text-text tabular-nums"
        data-testid={`fresh-${name}`}
      />
    </label>
  )
}
