// The ways to other parts of the site, for the palette and the main menu.
import { Box, Clapperboard, Dumbbell, GraduationCap, LibraryBig, Zap } from "lucide-react"
import type { Text } from "../../../messages/format.ts"
import { openInstructorTools } from "../../learning/scenario/scenario-store.ts"
import type { CoursePageName } from "../../navigation/destination.ts"
import { openSandbox, openSitePage } from "../../navigation/links.ts"
import type { Action } from "../../widgets/action.ts"

const pageLabels = {
  course: { icon: GraduationCap, name: "palette>shelf" },
  lessons: { icon: LibraryBig, name: "palette>lessons" },
  practice: { icon: Dumbbell, name: "palette>practice" },
  instructors: { icon: Clapperboard, name: "palette>instructors" },
} as const

export const coursePageAction = (t: Text, page: CoursePageName): Action => ({
  id: `menu-${page}`,
  icon: pageLabels[page].icon,
  name: t(pageLabels[page].name),
  run: () => openSitePage(page),
})

export const sandboxAction = (t: Text): Action => ({
  id: "menu-sandbox",
  icon: Box,
  name: t("course>sandbox"),
  run: openSandbox,
})

export const faultsAction = (t: Text): Action => ({
  id: "menu-faults",
  icon: Zap,
  name: t("app>faults"),
  run: () => void openInstructorTools(),
})
