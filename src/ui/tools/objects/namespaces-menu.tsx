import type { ReactNode } from "react"
import { useWorld } from "../../cluster/engine/world.ts"
import { useSettings, hideNamespaces } from "../../view-state/settings.ts"
import { Choice, Menu } from "../../widgets/menu.tsx"
import type { MenuProps } from "../../widgets/menu-button.tsx"

export function NamespaceItems(): ReactNode {
  const hidden = useSettings((state) => state.hiddenNamespaces)
  const namespaces = useWorld(({ ofPlural }) => ofPlural.get("namespaces"))
  const toggle = (name: string, show: boolean): void =>
    hideNamespaces(show ? hidden.filter((each) => each !== name) : [...hidden, name])
  return (
    <>
      {(namespaces?.values() ?? []).map(({ name }) => (
        <Choice key={name} on={!hidden.includes(name)} change={(show) => toggle(name, show)}>
          <span translate="no">{name}</span>
          <Count namespace={name} />
        </Choice>
      ))}
    </>
  )
}

/** The number of Pods in a namespace. It is computed only while the menu is open. */
function Count({ namespace }: { readonly namespace: string }) {
  // The keys from "pods/NAMESPACE/" up to "pods/NAMESPACE0" are exactly this namespace's Pods, because "0" is the
  // character after "/".
  const prefix = `pods/${namespace}/`
  const count = useWorld(({ pods }) => pods.keys(prefix, `pods/${namespace}0`).length)
  return <span className="ml-auto pl-4 font-mono text-tiny text-muted">{count > 0 && count}</span>
}

export const NamespacesMenu = (props: MenuProps): ReactNode => (
  <Menu {...props} className="min-w-44">
    <NamespaceItems />
  </Menu>
)
