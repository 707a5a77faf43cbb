// The settings and the files that a Pod really has, below its status.
import type { Text } from "../../../../messages/format.ts"
import type { Listed, PodMarks, SettingMark, StorageMark } from "../../../../worker/protocol/marks.ts"
import { badge, icon, phrase, present, row, status, text, type Row } from "../layout/content.ts"
import { level } from "../layout/density.ts"
import type { Sheet } from "../layout/sheet.ts"
import { rowWidth } from "../layout/typeset.ts"

const iconSize = 14

export function attachmentRows(sheet: Sheet, { settings, storage }: PodMarks, room: number): readonly Row[] {
  const more = ({ omitted }: Listed<unknown>): Row =>
    row(omitted > 0 && phrase(text(sheet.t("views>more", { count: omitted }), "muted", sheet.density.small)))
  const showsSettings = settings && sheet.showsDetail("config", level.tight)
  const showsStorage = storage && sheet.isPicked("storage")
  return [
    ...(showsSettings ? [...settings.shown.map((each) => settingRow(sheet, each, room)), more(settings)] : []),
    ...(showsStorage ? [...storage.shown.map((each) => storageRow(sheet, each)), more(storage)] : []),
  ]
}

/** One value, in the longest form that fits on a line. */
function settingRow({ t, density }: Sheet, { type, name, content, isOutdated }: SettingMark, room: number): Row {
  const words = content.type === "text" ? content.text || t("marks>setting>empty") : t(`marks>setting>${content.type}`)
  const value = phrase(badge(content.type === "secret" ? "***" : words, "flag"))
  const form = (label: string, outdated: "outdated" | "old"): Row =>
    row(
      phrase(icon(type, iconSize), text(label, "reference", density.small)),
      value,
      isOutdated && phrase(status("notReady"), text(t(`marks>setting>${outdated}`), "label", density.small)),
      !isOutdated && content.type === "secret" && phrase(text(t("marks>setting>current"), "muted", density.small)),
    )
  const shortName = name.slice(name.lastIndexOf("/") + 1)
  const forms = [form(name, "outdated"), form(shortName, "outdated"), form(shortName, "old")]
  return forms.find((each) => rowWidth(each) <= room) ?? form(shortName, "outdated")
}

function storageRow({ t, density }: Sheet, { type, name, files }: StorageMark): Row {
  return row(
    phrase(
      icon(type === "layer" ? "container" : "disk", iconSize),
      text(t(`marks>storage>${type}`), "muted", density.small),
      text(name, "label", density.small),
    ),
    ...(files?.shown ?? []).map((file) => phrase(badge(file, "flag"))),
    files?.shown.length === 0 && phrase(text(t("marks>storage>empty"), "plain", density.small)),
    files && files.omitted > 0 && phrase(text(`+${files.omitted}`, "muted", density.small)),
  )
}

/** The same for the card's accessible name. */
export function attachmentTexts(t: Text, { settings, storage }: PodMarks): readonly string[] {
  const more = (list: Listed<unknown> | undefined): string =>
    list && list.omitted > 0 ? t("views>more", { count: list.omitted }) : ""
  const settingText = ({ type, name, content, isOutdated }: SettingMark): string => {
    const value = content.type === "text" ? `"${content.text}"` : t(`marks>setting>${content.type}`)
    const state = t(isOutdated ? "marks>setting>outdated" : "marks>setting>current")
    return t(`marks>setting>spoken>${type}`, { name, value, state })
  }
  const storageText = ({ type, name, files }: StorageMark): string => {
    const place = present(t(`marks>storage>${type}`), name).join(" ")
    if (!files) return place
    return `${place}: ${present(files.shown.join(", ") || t("marks>storage>empty"), more(files)).join(" ")}`
  }
  return [
    ...(settings?.shown ?? []).map(settingText),
    more(settings),
    ...(storage?.shown ?? []).map(storageText),
    more(storage),
  ]
}
