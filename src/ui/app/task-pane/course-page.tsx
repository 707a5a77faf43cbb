import type { ReactNode } from "react"
import { CoursePages } from "../../learning/home/course-pages.tsx"
import { ProgressTransfer } from "../saved-work/progress-transfer.tsx"

/** The pages of the course, with the backup of all saved work. */
export const CoursePage = (): ReactNode => <CoursePages backup={<ProgressTransfer />} />
