// The format of the KCNA exam, and the domains of its curriculum as revised in November 2025.

export const questionCount = 60
export const examMinutes = 90
export const passPercent = 75

export interface Domain {
  /** The name of its file in lessons/practice/questions. */
  readonly id: string
  readonly title: string
  /** Its share of an exam, in percent. */
  readonly weight: number
  readonly competencies: readonly string[]
}

export const domains: readonly Domain[] = [
  {
    id: "fundamentals",
    title: "Kubernetes Fundamentals",
    weight: 44,
    competencies: ["Kubernetes Core Concepts", "Administration", "Scheduling", "Containerization"],
  },
  {
    id: "orchestration",
    title: "Container Orchestration",
    weight: 28,
    competencies: ["Networking", "Security", "Troubleshooting", "Storage"],
  },
  {
    id: "delivery",
    title: "Cloud Native Application Delivery",
    weight: 16,
    competencies: ["Application Delivery", "Debugging"],
  },
  {
    id: "architecture",
    title: "Cloud Native Architecture",
    weight: 12,
    competencies: [
      "Observability",
      "Cloud Native Ecosystem and Principles",
      "Cloud Native Community and Collaboration",
    ],
  },
]
