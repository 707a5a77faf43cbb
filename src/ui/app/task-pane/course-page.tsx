import type { ReactNode } from "react"
import { CourseHome } from "../../learning/home/home.tsx"
import { ProgressTransfer } from "../saved-work/progress-transfer.tsx"

/** The course home, with the backup of all saved work. */
export const CoursePage = (): ReactNode => <CourseHome backup={<ProgressTransfer />} />
