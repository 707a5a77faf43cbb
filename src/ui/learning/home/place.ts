// The pages of the course, and which of them is open.
import { useEffect, useRef } from "react"
import { useStore } from "zustand"
import { createStore } from "zustand/vanilla"
import { coursePages, pageQuery, type CoursePageName } from "../../navigation/destination.ts"
import { openSitePage } from "../../navigation/links.ts"
import { useScreen } from "../../navigation/navigate.ts"
import { pageOn } from "../../navigation/screen.ts"
import { isEmbedded } from "../../platform/is-embedded.ts"
import { followPath } from "../course/chosen-path.ts"
import { siteLink } from "../course/page-link.ts"

/** An embed has no addresses, and shows the course in a pane beside its cluster. */
const embeddedPlace = createStore<CoursePageName>()(() => "course")

export function usePlace(): CoursePageName {
  const name = useScreen(pageOn)?.name
  const embedded = useStore(embeddedPlace)
  useEffect(() => () => embeddedPlace.setState("course"), [])
  return coursePages.find((each) => each === name) ?? embedded
}

export function openPlace(name: CoursePageName, topic?: string): void {
  if (isEmbedded) embeddedPlace.setState(name)
  else openSitePage(name, topic)
}

export interface LinkProps {
  readonly href: string
  readonly onOpen: () => void
}

export const linkToPlace = (name: CoursePageName): LinkProps => ({
  href: siteLink(pageQuery({ name })),
  onOpen: () => openPlace(name),
})

/** A link to a path chooses it, and Back undoes the choice. Arriving with no path in the address keeps the stored one. */
export function usePathInAddress(): void {
  const topic = useScreen(pageOn)?.topic
  const previous = useRef(topic)
  useEffect(() => {
    if (topic !== undefined || previous.current !== undefined) followPath(topic)
    previous.current = topic
  }, [topic])
}
