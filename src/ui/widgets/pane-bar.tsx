import { Maximize2, Minimize2, X } from "lucide-react"
import type { ComponentProps, ReactNode } from "react"
import type { Text } from "../../messages/format.ts"
import { isEmbedded } from "../platform/is-embedded.ts"
import { packageHost } from "../platform/package-host.ts"
import type { PaneName } from "../view-state/panes.ts"
import { closePane, settings, toggleMaximized, useSettings } from "../view-state/settings.ts"
import { useIsPhone } from "../platform/use-compact.ts"
import { useText } from "./text.ts"
import type { Action } from "./action.ts"
import { IconButton } from "./icon-button.tsx"

/** The bar at the top of a pane. */
export const PaneBar = (props: ComponentProps<"div">): ReactNode => (
  <div
    className="flex h-9 shrink-0 items-center gap-0.5 border-b border-line bg-surface px-1.5 compact:h-8"
    {...props}
  />
)

export function maximizeAction(t: Text, pane: PaneName): Action {
  const isMaximized = settings.getState().maximized === pane
  return {
    id: `maximize-${pane}`,
    icon: isMaximized ? Minimize2 : Maximize2,
    name: t(isMaximized ? "dock>restore" : "dock>maximize"),
    run: () => toggleMaximized(pane),
  }
}

export function MaximizeButton({ pane }: { readonly pane: PaneName }): ReactNode {
  const t = useText()
  const isMaximized = useSettings(({ maximized }) => maximized === pane)
  const { id, icon, name, run } = maximizeAction(t, pane)
  return (
    <IconButton icon={icon} label={name} className={isMaximized ? "bg-hover" : ""} onClick={run} data-testid={id} />
  )
}

/** Maximize and Close. Where one pane shows at a time, the layout's own tab bar has the controls. */
export function PaneButtons({
  pane,
  isClosable = true,
}: {
  readonly pane: PaneName
  readonly isClosable?: boolean
}): ReactNode {
  const t = useText()
  if (useIsPhone() || (isEmbedded && !packageHost)) return null
  return (
    <>
      <MaximizeButton pane={pane} />
      {isClosable && (
        <IconButton icon={X} label={t("dock>close")} onClick={() => closePane(pane)} data-testid={`close-${pane}`} />
      )}
    </>
  )
}
