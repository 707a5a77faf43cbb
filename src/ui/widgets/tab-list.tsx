import * as Tabs from "@radix-ui/react-tabs"
import { ChevronLeft, ChevronRight } from "lucide-react"
import { useEffect, useRef, type ComponentProps, type ReactNode } from "react"
import { useText } from "./text.ts"
import { IconButton } from "./icon-button.tsx"
import { useOverflow } from "./use-overflow.ts"

interface Props {
  readonly label: string
  /** The selected tab, which is kept in view. */
  readonly value: string
  readonly children: ReactNode
}

/** A row of tabs, with an arrow at each end that hides some. */
export function TabList({ label, value, children }: Props): ReactNode {
  const t = useText()
  const row = useRef<HTMLDivElement>(null)
  const { before, after } = useOverflow(row, "x")
  useEffect(() => {
    const tab = row.current?.querySelector<HTMLElement>("[aria-selected=true]")
    // `scrollIntoView` would also scroll the page around an embed.
    if (tab) row.current?.scrollTo({ left: tab.offsetLeft - (row.current.clientWidth - tab.offsetWidth) / 2 })
  }, [value])
  const arrow = (direction: 1 | -1): ReactNode => (
    <IconButton
      icon={direction > 0 ? ChevronRight : ChevronLeft}
      label={t("dock>moreTabs")}
      // The arrow keys move through the tabs themselves.
      tabIndex={-1}
      className={`absolute bg-surface ${direction > 0 ? "right-0" : "left-0"}`}
      onClick={() => row.current?.scrollBy({ left: (direction * row.current.clientWidth) / 2 })}
    />
  )
  return (
    <div className="relative flex h-full min-w-0 items-center">
      <div ref={row} className="h-full overflow-x-auto [scrollbar-width:none]">
        <Tabs.List aria-label={label} className="flex h-full w-max items-center">
          {children}
        </Tabs.List>
      </div>
      {before && arrow(-1)}
      {after && arrow(1)}
    </div>
  )
}

export const TabTrigger = (props: ComponentProps<typeof Tabs.Trigger>): ReactNode => (
  <Tabs.Trigger
    className="h-full px-2.5 font-medium whitespace-nowrap text-muted -outline-offset-2 hover:text-text aria-selected:text-text aria-selected:not-only:border-b-2 aria-selected:not-only:border-accent aria-selected:not-only:pt-0.5"
    {...props}
  />
)
