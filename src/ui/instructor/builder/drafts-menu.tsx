import * as Dropdown from "@radix-ui/react-dropdown-menu"
import { ChevronDown, FilePlus, FolderOpen, Trash2 } from "lucide-react"
import type { ReactNode } from "react"
import { textAt } from "../../../core/base/json-path.ts"
import { readLocal } from "../../learning/course/sources.ts"
import { MenuButton, type MenuProps } from "../../widgets/menu-button.tsx"
import { MenuItems } from "../../widgets/menu-items.tsx"
import { Menu, MenuHeading, RadioChoice } from "../../widgets/menu.tsx"
import { FileInput } from "../../widgets/file-input.tsx"
import { t } from "./builder-text.ts"
import { deleteDraft, newDraft, openDraft, storedDrafts, useDraftStore } from "./draft-store.ts"
import { draftIn, draftName } from "./sources.ts"
import { openTab, showNotice } from "./view-store.ts"
import { readYaml } from "./yaml-edit.ts"

const inputId = "builder-files"

/** Opens a zip or loose files as a new draft. False if they hold no scenario. */
export async function openFiles(files: readonly File[]): Promise<boolean> {
  try {
    const draft = draftIn(await readLocal(files))
    if (draft) newDraft(draft)
    return draft !== undefined
  } catch (error) {
    showNotice((error as Error).message)
    return true
  }
}

export function DraftsButton({ title }: { readonly title: string }): ReactNode {
  return (
    <>
      <MenuButton
        menu={DraftsMenu}
        aria-label={t("drafts>menu", { title })}
        className="flex h-7 w-56 min-w-0 items-center justify-between gap-1 rounded-card border border-line px-2 font-medium hover:bg-hover"
      >
        <span className="truncate">{title}</span>
        <ChevronDown size={14} aria-hidden="true" className="shrink-0 text-muted" />
      </MenuButton>
      <FileInput
        id={inputId}
        multiple
        aria-label={t("drafts>open")}
        onFiles={(files) => openFiles(files).then((isOpened) => isOpened || showNotice(t("drafts>noScenario")))}
      />
    </>
  )
}

function begin(): void {
  newDraft()
  openTab("cluster")
}

function DraftsMenu(props: MenuProps): ReactNode {
  const current = useDraftStore(({ id }) => id)
  const drafts = storedDrafts()
    .map(({ id, draft }) => ({ id, title: textAt(readYaml(draft.scenario), "spec", "title") || draftName(draft) }))
    .toSorted((a, b) => a.title.localeCompare(b.title))
  return (
    <Menu {...props} align="start" className="max-w-96">
      <MenuItems
        actions={[
          { id: "new-draft", icon: FilePlus, name: t("drafts>new"), run: begin },
          {
            id: "open-draft",
            icon: FolderOpen,
            name: t("drafts>open"),
            hint: t("drafts>openHint"),
            run: () => document.getElementById(inputId)?.click(),
          },
          { id: "delete-draft", icon: Trash2, name: t("drafts>delete"), destructive: true, run: deleteDraft },
        ]}
      />
      {drafts.length > 0 && <MenuHeading>{t("drafts>stored")}</MenuHeading>}
      <Dropdown.RadioGroup value={current} onValueChange={openDraft}>
        {drafts.map(({ id, title }) => (
          <RadioChoice key={id} value={id}>
            <span className="truncate">{title}</span>
          </RadioChoice>
        ))}
      </Dropdown.RadioGroup>
    </Menu>
  )
}
