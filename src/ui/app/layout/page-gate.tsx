import { type ReactNode, createElement } from "react"
import { useStore } from "zustand"
import { Refusal } from "./failure.tsx"
import { DropZone } from "../saved-work/drop-zone.tsx"
import { SavedClusterNotice } from "../saved-work/notice.tsx"
import { Tips } from "../../widgets/tips.tsx"
import { pages } from "../address/pages.ts"
import { isChoosingFirstScreen, navigation, useScreen } from "../../navigation/navigate.ts"
import { pageOn } from "../../navigation/screen.ts"
import { OtherTab } from "./other-tab.tsx"
import { PageHeader } from "./page-header.tsx"

/** Shows the open page of the site, or else the cluster (`children`). */
export function PageGate({ children }: { readonly children: ReactNode }): ReactNode {
  const screen = useScreen((shown) => shown)
  if (useStore(navigation, isChoosingFirstScreen)) return <PageHeader current={undefined} />
  if (screen.type !== "page" && screen.type !== "other-tab") return children
  return (
    <div className="flex h-full flex-col">
      <PageHeader current={screen.type === "page" ? pages[screen.page.name].section : undefined} />
      <main className="relative flex min-h-0 flex-1 flex-col">
        {/* The test saves nothing, and needs its height. */}
        {pageOn(screen)?.name !== "test" && <SavedClusterNotice />}
        <div className="min-h-0 flex-1">
          {screen.type === "page" ? createElement(pages[screen.page.name].Content) : <OtherTab {...screen} />}
        </div>
        <div className="pointer-events-none absolute right-3 bottom-3">
          <Refusal />
        </div>
      </main>
      <DropZone />
      <Tips />
    </div>
  )
}
