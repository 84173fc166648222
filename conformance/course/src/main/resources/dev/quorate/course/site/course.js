"use strict";
// Loads each player when the reader comes near it, and gives it the height that it asks for.
// The link below a player leads to what the player shows.

const players = [...document.querySelectorAll(".player iframe")];

// Browsers ignore loading="lazy" for local files.
const nearby = new IntersectionObserver(entries => {
    for (const {target} of entries.filter(entry => entry.isIntersecting)) {
        target.src = target.dataset.src;
        nearby.unobserve(target);
    }
}, {rootMargin: "600px"});
players.forEach(player => nearby.observe(player));

addEventListener("message", ({source, data}) => {
    const player = players.find(each => each.contentWindow === source);
    if (player && data?.quorateHeight > 0) {
        player.style.height = `${Math.ceil(data.quorateHeight)}px`;
    } else if (player && data?.quorateFragment !== undefined) {
        player.parentElement.querySelector("figcaption a").hash = data.quorateFragment;
    }
});
