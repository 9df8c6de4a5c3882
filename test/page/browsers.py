# SPDX-License-Identifier: GPL-2.0-only
"""Browsers as they are after their first start. The variable BROWSER chooses one: chromium (the default) or firefox."""
import contextlib
import os
import shutil
import tempfile

from selenium import webdriver

NAME = os.environ.get("BROWSER", "chromium")
PATIENCE_S = 60  # a busy machine's; nothing here measures time

CHROMIUM_FLAGS = ["headless", "disable-gpu", "disable-dev-shm-usage", "disable-quic", "no-first-run", "disable-sync",
                  "disable-background-networking", "disable-component-update"]


def chromium(profile, moving):
    options = webdriver.ChromeOptions()
    for flag in CHROMIUM_FLAGS + [f"user-data-dir={profile}"] + ["no-sandbox"] * (os.geteuid() == 0):
        options.add_argument("--" + flag)
    if not moving:
        options.add_argument("--force-prefers-reduced-motion")
    options.set_capability("goog:loggingPrefs", {"browser": "ALL"})
    return webdriver.Chrome(options=options)


def firefox(profile, moving):
    options = webdriver.FirefoxOptions()
    options.add_argument("-headless")
    options.set_preference("ui.prefersReducedMotion", int(not moving))
    # Its window is as narrow as a phone only without its toolbars.
    os.mkdir(os.path.join(profile, "chrome"))
    with open(os.path.join(profile, "chrome/userChrome.css"), "w", encoding="utf-8") as style:
        style.write(":root { min-width: 0 !important } #navigator-toolbox { display: none !important }")
    options.set_preference("toolkit.legacyUserProfileCustomizations.stylesheets", True)
    options.add_argument("-profile")
    options.add_argument(profile)
    options.binary_location = shutil.which("firefox-esr") or shutil.which("firefox")
    driver = shutil.which("geckodriver")
    service = webdriver.firefox.service.Service(driver, log_path=os.path.join(profile, "geckodriver.log"))
    return webdriver.Firefox(options=options, service=service)


def resize(browser, width, height):
    """So that the page has this size."""
    if browser.name != "firefox":
        metrics = {"width": width, "height": height, "deviceScaleFactor": 1, "mobile": False}
        browser.execute_cdp_cmd("Emulation.setDeviceMetricsOverride", metrics)
        return
    edges = browser.execute_script("return [outerWidth - innerWidth, outerHeight - innerHeight]")
    browser.set_window_size(width + edges[0], height + edges[1])


@contextlib.contextmanager
def started(name=NAME, moving=False):
    """@param moving if not, its user prefers reduced motion"""
    with tempfile.TemporaryDirectory(ignore_cleanup_errors=True) as profile:  # the browser's last processes still write
        browser = {"chromium": chromium, "firefox": firefox}[name](profile, moving)
        try:
            browser.set_script_timeout(PATIENCE_S)
            resize(browser, 1440, 900)
            yield browser
        finally:
            browser.quit()
