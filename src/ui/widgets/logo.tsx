export function Logo({ size = 26 }: { size?: number }) {
  return (
    <svg aria-hidden="true" width={size} height={size} viewBox="0 0 28 28" fill="none">
      <circle cx="14" cy="6" r="3" fill="var(--accent)" />
      <path
        d="M2 15c3-3.4 6-3.4 8 0s5 3.4 8 0 5-3.4 8 0"
        stroke="var(--water)"
        strokeWidth="2.2"
        strokeLinecap="round"
      />
      <path
        d="M2 21.5c3-3.4 6-3.4 8 0s5 3.4 8 0 5-3.4 8 0"
        stroke="var(--shallow)"
        strokeWidth="2.2"
        strokeLinecap="round"
      />
    </svg>
  );
}
