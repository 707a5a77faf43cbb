import * as Tabs from "@radix-ui/react-tabs"
import { CircleCheck } from "lucide-react"
import type { ReactNode } from "react"
import { openTerminal } from "../../cluster/engine/terminal-tabs.ts"
import { useLessonStore } from "../../learning/lesson/lesson-store.ts"
import type { Tab } from "../../view-state/panes.ts"
import { showTab, showSheet } from "../../view-state/settings.ts"
import { useText } from "../../widgets/text.ts"
import { Boundary } from "../../widgets/boundary.tsx"
import { PaneBar } from "../../widgets/pane-bar.tsx"
import { TerminalBarSlot } from "../../widgets/slot.tsx"
import { TabList, TabTrigger } from "../../widgets/tab-list.tsx"
import { tabContents } from "./tab-contents.ts"

interface Props {
  readonly tabs: readonly (Tab | "diagram")[]
  readonly shown: Tab | "diagram"
  /** The content of the tab "diagram". It stays mounted, so that its cards keep their places. */
  readonly diagram?: ReactNode
  /** The content of the tab "lesson", where the task has no pane of its own. It stays mounted too. */
  readonly task?: ReactNode
  /** Whether the bar has room for the terminal's own controls. */
  readonly isWide?: boolean
  readonly belowBar?: ReactNode
  /** The buttons at the end of the bar. */
  readonly children?: ReactNode
}

const choose = (tab: string): void => (tab === "diagram" ? showSheet(tab) : showTab(tab as Tab))

/** Tools that share a pane. */
export function Dock({ tabs, shown, diagram, task, isWide = false, belowBar, children }: Props): ReactNode {
  const t = useText()
  const hasNews = useLessonStore((state) => state.hasUnseenGoal)
  const Content = shown === "diagram" || (shown === "lesson" && task) ? undefined : tabContents[shown]
  const mounted = (tab: Tab | "diagram", content: ReactNode): ReactNode =>
    content && (
      <Tabs.Content
        value={tab}
        tabIndex={-1}
        forceMount
        inert={shown !== tab}
        className="absolute inset-0 isolate inert:opacity-0 one-pane:overflow-y-auto"
      >
        <Boundary>{content}</Boundary>
      </Tabs.Content>
    )
  return (
    <Tabs.Root value={shown} onValueChange={choose} className="group/field flex h-full flex-col bg-surface">
      <PaneBar data-tabs>
        <TabList label={t("dock>tabs")} value={shown}>
          {tabs.map((tab) => (
            // Opening the terminal also focuses it.
            <TabTrigger
              key={tab}
              value={tab}
              onClick={tab === "terminal" ? openTerminal : undefined}
              data-testid={`tab-${tab}`}
            >
              {t(tab === "lesson" && task ? "dock>task" : `dock>${tab}`)}
              {tab === "lesson" && hasNews && (
                <CircleCheck
                  size={13}
                  aria-label={t("lesson>news")}
                  className="appear ml-1 inline align-[-2px] text-accent"
                />
              )}
            </TabTrigger>
          ))}
        </TabList>
        {isWide ? (
          <TerminalBarSlot.Place className="ml-1 h-6 min-w-36 flex-1 border-line pl-3 not-empty:border-l" />
        ) : (
          <span className="flex-1" />
        )}
        {children}
      </PaneBar>
      {belowBar}
      <div className="relative min-h-0 flex-1">
        {mounted("lesson", task)}
        {mounted("diagram", diagram)}
        {Content && (
          <Tabs.Content key={shown} value={shown} tabIndex={-1} className="absolute inset-0 one-pane:overflow-y-auto">
            <Boundary>
              <Content />
            </Boundary>
          </Tabs.Content>
        )}
      </div>
    </Tabs.Root>
  )
}
