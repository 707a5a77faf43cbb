import { ChevronRight, FileText } from "lucide-react"
import { useEffect, type ReactNode } from "react"
import { groupBy } from "../../../../core/base/group.ts"
import { useDelayedFlag } from "../../../platform/use-delayed-flag.ts"
import { useText } from "../../../widgets/text.ts"
import { draft, useDraft } from "../draft.ts"
import { exampleNames } from "../example-names.ts"
import { openLaptopFile } from "./actions.ts"
import { displayPath, isHidden } from "./paths.ts"
import { useWorld, world } from "../../../cluster/engine/world.ts"
import { useScreen } from "../../../navigation/navigate.ts"
import { isOpening } from "../../../navigation/screen.ts"

/** A folder with more files starts collapsed. */
const expandedMax = 30

/** A project writes its files just after its cluster has opened. */
const emptyAfterMillis = 2_000
const sourceName = /\.(m?js|ya?ml|md|html)$/

const row =
  "flex h-6 w-full cursor-pointer items-center gap-1.5 rounded px-1.5 text-left -outline-offset-2 hover:bg-hover"

/** The files in the home directory. The examples that every laptop has are listed only while they are open. */
export function FileTree(): ReactNode {
  const t = useText()
  const tabs = useDraft((state) => state.tabs)
  const paths = [...useWorld(({ files }) => files).keys()].filter((path) => {
    const name = displayPath(path)
    const isExample = exampleNames.some((example) => name === `${example}.yaml`)
    return name !== path && !isHidden(name) && (!isExample || tabs.some((tab) => tab.path === path))
  })
  const isPreparing = useScreen(isOpening)
  const isEmpty = useDelayedFlag(paths.length === 0 && !isPreparing, emptyAfterMillis)
  const source = isPreparing ? undefined : paths.toSorted().find((path) => sourceName.test(path))
  useEffect(() => {
    if (source !== undefined) openIfBlank(source)
  }, [source])
  return (
    <nav
      aria-label={t("files>onLaptop")}
      // A phone needs the room for the text. Its File menu lists the same files.
      className="max-h-1/4 shrink-0 overflow-y-auto border-b border-line bg-surface p-1 text-small group-data-wide/files:max-h-none group-data-wide/files:w-40 group-data-wide/files:border-r group-data-wide/files:border-b-0 max-[560px]:hidden"
      data-testid="file-tree"
    >
      {isEmpty ? <p className="p-1.5 text-muted">{t("files>none")}</p> : <Folder paths={paths.toSorted()} depth={0} />}
    </nav>
  )
}

function openIfBlank(path: string): void {
  const { tabs, scratch } = draft.getState()
  if (tabs.length === 0 && scratch === "") openLaptopFile(path, world.getState().files.get(path) ?? "")
}

function Folder({ paths, depth }: { readonly paths: readonly string[]; readonly depth: number }): ReactNode {
  const active = useDraft(({ path }) => path)
  const namesOf = (path: string): readonly string[] => displayPath(path).split("/").slice(depth)
  return (
    <ul className={depth > 0 ? "pl-2.5" : ""} translate="no">
      {[...groupBy(paths, (path) => namesOf(path)[0] ?? "")].map(([name, inside]) => {
        const file = inside.find((path) => namesOf(path).length === 1)
        return (
          <li key={name} title={name}>
            {file === undefined ? (
              <details open={inside.length <= expandedMax}>
                <summary className={row}>
                  <ChevronRight size={13} aria-hidden="true" className="shrink-0 text-muted [[open]>*>&]:rotate-90" />
                  <span className="truncate">{name}</span>
                </summary>
                <Folder paths={inside} depth={depth + 1} />
              </details>
            ) : (
              <button
                type="button"
                aria-current={file === active}
                className={`${row} aria-[current=true]:bg-hover aria-[current=true]:font-medium`}
                onClick={() => openLaptopFile(file, world.getState().files.get(file) ?? "")}
              >
                <FileText size={13} aria-hidden="true" className="shrink-0 text-muted" />
                <span className="truncate">{name}</span>
              </button>
            )}
          </li>
        )
      })}
    </ul>
  )
}
