import { Boxes, ChevronDown } from "lucide-react"
import { useWorld } from "../../cluster/engine/world.ts"
import { lazyComponent } from "../../widgets/lazy.tsx"
import { useText } from "../../widgets/text.ts"
import { useSettings } from "../../view-state/settings.ts"
import { MenuButton } from "../../widgets/menu-button.tsx"
import { barButton } from "../../widgets/bar-button.tsx"

const NamespacesMenu = lazyComponent(async () => (await import("./namespaces-menu.tsx")).NamespacesMenu)

/** Selects the namespaces shown in the list and the diagram. */
export function NamespaceFilter({ testId = "namespaces" }: { readonly testId?: string }) {
  const t = useText()
  const hidden = useSettings((state) => state.hiddenNamespaces)
  const namespaces = useWorld(({ ofPlural }) => ofPlural.get("namespaces"))
  const names = namespaces ? [...namespaces.values()].map(({ name }) => name) : []
  const shown = names.filter((name) => !hidden.includes(name))
  const [only] = shown
  const words =
    shown.length === names.length
      ? t("filter>all")
      : shown.length === 1 && only !== undefined
        ? only
        : t("filter>some", { shown: shown.length, all: names.length })
  return (
    <MenuButton
      menu={NamespacesMenu}
      className={`${barButton} text-muted`}
      aria-label={`${t("filter>namespaces")}: ${words}`}
      title={t("filter>namespaces")}
      data-testid={testId}
    >
      <Boxes size={13} strokeWidth={1.75} aria-hidden="true" className="text-muted" />
      <span className="@max-[800px]/diagram:hidden compact:hidden">{words}</span>
      <ChevronDown size={13} aria-hidden="true" className="text-muted" />
    </MenuButton>
  )
}
