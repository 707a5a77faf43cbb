import { Download, FilePlus, FileText, FileUp, Folder, FolderUp, Save, SaveAll } from "lucide-react"
import type { ReactNode } from "react"
import { MenuItems } from "../../../widgets/menu-items.tsx"
import { useText } from "../../../widgets/text.ts"
import type { MenuProps } from "../../../widgets/menu-button.tsx"
import { Menu, MenuHeading, Submenu } from "../../../widgets/menu.tsx"
import { exampleNames } from "../example-names.ts"
import { downloadFile, filePrompt, openLaptopFile, saveFile, showPrompt } from "./actions.ts"
import { pickFiles } from "./import.ts"
import { displayPath, isHidden } from "./paths.ts"
import { useWorld } from "../../../cluster/engine/world.ts"
import type { Text } from "../../../../messages/format.ts"
import type { Action } from "../../../widgets/action.ts"

/** Of more files, the menu lists those nearest to the top. */
const listedMax = 100

/** The user's own files come first, then the examples that every laptop has, then system files. */
function rank(path: string): number {
  if (path.startsWith("/etc/") || path.startsWith("/opt/addons/")) return 2
  return exampleNames.some((name) => displayPath(path) === `${name}.yaml`) ? 1 : 0
}

/** Leaves the focus in the name field that a menu item has opened. */
function keepPromptFocused(event: Event): void {
  if (filePrompt.getState().prompt) event.preventDefault()
}

export const fileCommands = (t: Text): readonly Action[] => [
  { id: "file-new", icon: FilePlus, name: t("files>create"), run: () => showPrompt({ type: "create" }) },
  { id: "file-open", icon: FileUp, name: t("files>open"), run: () => pickFiles("files") },
  { id: "file-open-folder", icon: FolderUp, name: t("files>openFolder"), run: () => pickFiles("folder") },
  { id: "file-save", icon: Save, name: t("files>save"), press: "Ctrl S", run: saveFile },
  { id: "file-save-as", icon: SaveAll, name: t("files>saveAs"), run: () => showPrompt({ type: "saveAs" }) },
  { id: "file-download", icon: Download, name: t("files>download"), run: downloadFile },
]

/** File commands, followed by the laptop's files. */
export function FileMenu(props: MenuProps): ReactNode {
  const t = useText()
  const files = [...useWorld(({ files }) => files)]
    .filter(([path]) => !isHidden(path))
    .sort(([a], [b]) => rank(a) - rank(b) || a.localeCompare(b))
  const depth = (path: string): number => path.split("/").length
  const listed = new Set(
    files
      .map(([path]) => path)
      .toSorted((a, b) => depth(a) - depth(b))
      .slice(0, listedMax),
  )
  const actionsFor = (matches: (path: string) => boolean): readonly Action[] =>
    files
      .filter(([path]) => listed.has(path) && matches(path))
      .map(([path, text]) => ({
        id: `file-${path}`,
        icon: FileText,
        name: displayPath(path),
        run: () => openLaptopFile(path, text),
      }))
  const own = actionsFor((path) => rank(path) === 0)
  const others = actionsFor((path) => rank(path) > 0)
  return (
    <Menu {...props} align="start" className="max-w-90 min-w-56 wrap-anywhere" onCloseAutoFocus={keepPromptFocused}>
      <MenuItems actions={fileCommands(t)} />
      <MenuHeading>{t("files>onLaptop")}</MenuHeading>
      <MenuItems actions={own} />
      {others.length > 0 && (
        <Submenu id="other-files" icon={Folder} name={t("files>others")}>
          <MenuItems actions={others} />
        </Submenu>
      )}
      {files.length > listedMax && <MenuHeading>{t("files>more", { files: files.length - listedMax })}</MenuHeading>}
    </Menu>
  )
}
